import type { Aggregate } from '@jointly/kernel';
import { collectCommands } from '../framework/collect';
import * as agreeing from './agreeing';
import * as counting from './counting';
import * as distributing from './distributing';
import type { SharingOutEvent } from './events';
import { evolvePool, type SharingOutState } from './state';

/** The surplus of a joint action of any kind. It fills the reserves first, and members can share the rest. */
export const sharingOut: Aggregate<SharingOutState, SharingOutEvent> = {
  category: 'sharingOut',
  initial: { status: 'ABSENT' },
  evolve: evolvePool,
  commands: collectCommands({ ...agreeing, ...counting, ...distributing }, ['AgreeOnSharing', 'ProposeDistribution']),
};
