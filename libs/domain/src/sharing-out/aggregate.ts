import type { Aggregate } from '@jointly/kernel';
import { AgreeOnSharing } from './agreeing';
import { CountTakings, ReleaseAdvances } from './counting';
import { ApproveDistribution, ProposeDistribution, RejectDistribution } from './distributing';
import type { SharingOutEvent } from './events';
import { evolvePool, noPool, type SharingOutState } from './state';

/** The surplus of a joint action of any kind. It fills the reserves first, and members can share the rest. */
export const sharingOut: Aggregate<SharingOutState, SharingOutEvent> = {
  category: 'sharingOut',
  initial: noPool,
  evolve: evolvePool,
  commands: [
    AgreeOnSharing,
    CountTakings,
    ReleaseAdvances,
    ProposeDistribution,
    ApproveDistribution,
    RejectDistribution,
  ],
};
