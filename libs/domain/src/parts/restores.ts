import { LogRestored, type Aggregate, type EventOf } from '@jointly/kernel';

/** `epoch` is that of the latest restore from a backup, or 0 if there was none. */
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
