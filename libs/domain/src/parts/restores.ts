import { LogRestored, type Aggregate, type EventOf } from '@jointly/kernel';
import type { Kind } from '../framework/kind';

/** Each restore of the log from a backup starts a new, higher `epoch`. It is 0 if the log was never restored. */
export interface Restores {
  readonly epoch: number;
}

/** Lets a decision look up whether the log was restored. The store records this itself, so there are no commands. */
export const restores: Aggregate<Restores, EventOf<typeof LogRestored>> = {
  category: 'log',
  initial: { epoch: 0 },
  evolve: (_before, { data: { epoch } }) => ({ epoch }),
  commands: [],
};

export const restoreKind: Kind = { aggregates: [restores], topic: 'OTHER', events: [], facts: {} };
