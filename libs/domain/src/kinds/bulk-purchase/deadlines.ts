// The deadlines of a bulk purchase. `purchaseDeadlines` lists the pending ones by name. When one is due,
// `passPurchaseDeadline` gets its name and returns the events that follow. A deadline of one offer or one member has a
// name made of a prefix and that id.
import { daysAfter, type Deadline, type EnterpriseId } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { progressDeadline, progressDeadlines, progressPublished } from '../../parts/progress';
import { isWithinLargestQuantity, purchaseFailedEvent } from './commands/confirmation';
import { demandClosedEvent } from './commands/pooling/demand';
import type { BulkPurchaseEvent } from './events';
import { settlementEvents } from './rules/closing';
import { calculatePurchaseOutlook } from './rules/outlook';
import { awardedOffer, expectedPool } from './rules/pool';
import { restDueDates, prepaymentReturnEvents } from './rules/prepayment';
import type { BulkPurchaseState, Purchase } from './state/purchase';
import { isByPhone } from '../../authority';

const demandDeadline = 'demand';
const commitmentDeadline = 'commitments';
const confirmationDeadline = 'confirmation';
const offerPrefix = 'offer:';
/** After the end of a purchase, a member gets back what it paid before the order and no bill used. */
const refundPrefix = 'rest:';
/** A provisional settlement becomes final if no corrected bill has taken its money back. */
const settlementPrefix = 'settlement:';

/** The deadlines that will change a purchase without a command. */
export function purchaseDeadlines(state: BulkPurchaseState): readonly Deadline[] {
  if (state.status === 'CLOSED')
    return restDueDates(state).map(([member, due]) => ({ name: `${refundPrefix}${member}`, due }));
  if (state.status !== 'UNDERWAY') return [];
  return [...settlementDeadlines(state), ...deadlinesBeforeOrder(state)];
}

const settlementDeadlines = ({ provisional }: Purchase): Deadline[] =>
  [...(provisional ?? [])].map(([itemId, due]) => ({ name: `${settlementPrefix}${itemId}`, due }));

function deadlinesBeforeOrder(state: Purchase): Deadline[] {
  if (state.confirmation) return [];
  const deadlines: Deadline[] = [];
  if (!state.demandClosed) deadlines.push({ name: demandDeadline, due: state.terms.demandClosesAt });
  // `thresholdMet` is set when commitments close. Until then, the members' view of how full the pool is gets updated.
  if (state.thresholdMet === undefined) deadlines.push(...progressDeadlines(state));
  return [...deadlines, ...commitmentDeadlines(state), ...offerDeadlines(state)];
}

/** First commitments close. If the purchase can go ahead, some days follow in which it must be confirmed. */
function commitmentDeadlines(purchase: Purchase): Deadline[] {
  const { thresholdMet, terms, knownPrice } = purchase;
  // A known price that nobody has approved in time can still be sent again with a later deadline.
  const isPriceWaiting = knownPrice && !awardedOffer(purchase);
  const areCommitmentsOpen = thresholdMet === undefined && !isPriceWaiting;
  if (areCommitmentsOpen) return [{ name: commitmentDeadline, due: terms.commitmentsCloseAt }];
  return [{ name: confirmationDeadline, due: daysAfter(terms.commitmentsCloseAt, terms.confirmationDays) }];
}

/** An offer with an approved award is accepted and no longer expires. */
function offerDeadlines({ offers, award }: Purchase): Deadline[] {
  const isAwardApproved = award?.approvalsOutstanding === 0;
  if (isAwardApproved) return [];
  const unexpiredOffers = [...offers.values()].filter(({ expired }) => !expired);
  return unexpiredOffers.map(({ offerId, expiresAt }) => ({ name: `${offerPrefix}${offerId}`, due: expiresAt }));
}

/** The events that follow when one of the deadlines above passes. */
export function passPurchaseDeadline(state: BulkPurchaseState, { name, due }: Deadline): readonly BulkPurchaseEvent[] {
  const purchase = requireExisting(state);
  if (name === demandDeadline) return [demandClosedEvent(purchase, 'DEADLINE')];
  // Members are told in coarse steps how full the pool is. `openedIn`, the id of the opening event, is hidden from
  // them. It shifts the steps a little, so that members can't calculate how much others take.
  if (name === progressDeadline)
    return [progressPublished(expectedPool(purchase).quantity, purchase.terms.minimumQuantity, purchase.openedIn)];
  if (name === commitmentDeadline) return closeCommitments(purchase);
  if (name === confirmationDeadline) return [purchaseFailedEvent(purchase, 'NOT_CONFIRMED_IN_TIME')];

  if (name.startsWith(settlementPrefix))
    return settlementEvents(purchase, { itemId: name.slice(settlementPrefix.length), settled: true });
  if (name.startsWith(refundPrefix)) {
    const member = name.slice(refundPrefix.length) as EnterpriseId;
    const seedOfRefundId = `${purchase.purchaseId} ${due}`;
    return prepaymentReturnEvents(purchase, seedOfRefundId, [member]);
  }
  const offerId = name.slice(offerPrefix.length);
  return [{ type: 'OfferExpired', data: { purchaseId: purchase.purchaseId, offerId } }];
}

/** Builds the events of the deadline for commitments. A purchase that can't go ahead fails at the same time. */
function closeCommitments(purchase: Purchase): readonly BulkPurchaseEvent[] {
  // If members have ordered too much, officers can still raise the largest quantity or correct orders.
  const tooMuchRefusal = isWithinLargestQuantity(purchase);
  const failure = tooMuchRefusal ? undefined : calculatePurchaseOutlook(purchase).failure;
  const thresholdMet = failure === undefined;
  const closedEvent = { type: 'CommitmentsClosed' as const, data: { purchaseId: purchase.purchaseId, thresholdMet } };
  // Orders by phone can be confirmed until the goods are ordered, and may still reach the threshold.
  return thresholdMet || purchase.words.some(isByPhone)
    ? [closedEvent]
    : [closedEvent, purchaseFailedEvent(purchase, failure)];
}
