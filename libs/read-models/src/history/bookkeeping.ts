// Separates what people did from "bookkeeping": the events that followed by themselves, which a history can hide.
import { systemActor, type RecordedEvent } from '@jointly/kernel';
import { isLinkFromCommandLine } from './topics';

/** Event types that the system records, but that report a meeting's decision or a round that a coordinator set up. */
const decidedByPeople = new Set(['DecisionTaken', 'VotesCounted', 'OrderRoundOpened']);

/** Event types that a person's command records, but that only carry out what another event says. */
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
  'ItemRedated',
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

/**
 * The bookkeeping that a member's own history shows. The rest repeats a bill without its tax, or is recorded again for
 * every member when a competitor's order changes.
 */
export const outcomesForMembers = [
  'BasketDropped',
  'BookingConfirmed',
  'BookingDisplaced',
  'BookingLapsed',
  'BookingMissed',
  'BookingPromoted',
  'CommitmentReleased',
  'ItemPosted',
  'PledgeLapsed',
  'PurchasePartLapsed',
  'SalePromiseLapsed',
  'SharesIssued',
  'SharesRedeemed',
  'WaitlistLeft',
];

/**
 * Whether the event reverses an entry because a correction replaces that entry. The id of such a reversal ends in "_0".
 * No other event reports the reversal, so a history must not hide it.
 */
const reversesReplacedEntry = ({ data: { itemId } }: RecordedEvent): boolean =>
  typeof itemId === 'string' && /^item_[^_]+_0$/.test(itemId);

export function isBookkeeping(event: RecordedEvent): boolean {
  if (reversesReplacedEntry(event) || isLinkFromCommandLine(event)) return false;
  if (event.metadata.actor === systemActor) return !decidedByPeople.has(event.type);
  return consequences.has(event.type);
}
