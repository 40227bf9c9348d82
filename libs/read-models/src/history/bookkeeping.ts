// Separates what people did from "bookkeeping": the events that followed by themselves, which a history can hide.
import { systemActor, type RecordedEvent } from '@jointly/kernel';
import { isLinkFromCommandLine } from './topics';

/** The system records these, but they say what a meeting did, or what a coordinator has set to repeat. */
const decidedByPeople = new Set(['DecisionTaken', 'VotesCounted', 'OrderRoundOpened']);

/** A person's command records these, but they only carry out what another event says. */
const consequences = new Set([
  'ArticleAllotted',
  'AssetDepreciated',
  'BookingDisplaced',
  'BookingFeeCharged',
  'BookingFeeWaived',
  'BookingHeld',
  'BookingPromoted',
  'CommitmentReleased',
  'ContributionCalled',
  'CostsAllocated',
  'InvoiceQuestioned',
  'ItemPosted',
  'LegalIdentityReserved',
  'ListChoicesRemembered',
  'MemberCostAllocated',
  'MemberDeliveryShared',
  'MemberProceedsShared',
  'MemberShareConfirmed',
  'NetAssetsNoted',
  'PrepaymentChanged',
  'PurchaseOrderCorrected',
  'RoundBillingFinished',
  'RoundFellDue',
  'RoundMemberBilled',
  'RunCostShared',
  'SharesIssued',
  'SupplyTermsLapsed',
  'SurplusShared',
  'TakingsCounted',
  'VotesOfMemberCorrected',
]);

/** An entry that replaces another one reverses it first. No other event says so, and its item has the number 0. */
const reversesReplacedEntry = ({ data }: RecordedEvent): boolean => /^item_[^_]+_0$/.test(data['itemId'] as string);

export function isBookkeeping(event: RecordedEvent): boolean {
  if (reversesReplacedEntry(event) || isLinkFromCommandLine(event)) return false;
  if (event.metadata.actor === systemActor) return !decidedByPeople.has(event.type);
  return consequences.has(event.type);
}
