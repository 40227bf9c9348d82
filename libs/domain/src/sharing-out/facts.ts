import { withoutFacts, type FactTable } from '../framework/fact-table';
import type { SharingOutEvent } from './events';
import type { SharingOutState } from './state';

/** How a surplus is shared says nothing about participation, savings or reliability. */
export const sharingOutFacts: FactTable<SharingOutState, SharingOutEvent> = withoutFacts(
  'SharingAgreed',
  'TakingsCounted',
  'AdvancesReleased',
  'DistributionProposed',
  'DistributionApproved',
  'DistributionRejected',
  'SurplusShared',
);
