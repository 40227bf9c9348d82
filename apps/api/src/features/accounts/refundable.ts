// Finds the money that the association has to pay back to members. A member's credit is not paid back while the member
// can expect a bill that will use it: for a bulk purchase, an order round or a booking.
import { associationBook, bookOf, type BookingStatus, type BulkPurchasePhase } from '@jointly/domain';
import { orThrow, sumAmounts, type EnterpriseId } from '@jointly/kernel';
import { wholeList, type ItemDocument, type ParticipantDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { filterAsync } from '../../core/queries/filter-async';
import { searchLimit } from '../joint-actions/tasks';

const isOfAssociation = (actionId: string): boolean => bookOf(actionId) === associationBook;

/** The phases before a purchase is ordered. In these, a member that asked for goods may still buy them. */
const phasesBeforeOrder: readonly BulkPurchasePhase[] = ['OPEN', 'POOLED', 'TENDERING', 'AWARDED', 'COMMITTING'];
const phasesUnderway: readonly BulkPurchasePhase[] = [...phasesBeforeOrder, 'ORDERED', 'DELIVERING', 'SETTLING'];

/** Bookings that may still lead to a bill. */
const unbilledStatuses: readonly BookingStatus[] = ['REQUESTED', 'HELD', 'CONFIRMED', 'IN_USE', 'RETURNED'];

/**
 * The open items in members' favour that no later bill is expected to use: payments above what was owed, and shares of
 * a surplus. Money that a member paid early for a purchase or a booking stays until the member is billed.
 */
export async function refundable(openItems: readonly ItemDocument[], models: ReadModels): Promise<ItemDocument[]> {
  // Items in a party's favour that have a due date are paid then, and are no refunds.
  const credits = openItems.filter(
    ({ inFavourOf, dueAt, partyId, isReserved }) =>
      inFavourOf === 'PARTY' && dueAt === null && !isReserved && partyId.startsWith('enterprise_'),
  );
  if (credits.length === 0) return [];
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases: phasesUnderway });
  const purchases = entries.filter(({ id }) => isOfAssociation(id));
  const phases = new Map(purchases.map(({ id, phase }) => [id, phase]));
  return filterAsync(credits, async ({ partyId }) => {
    const enterprise = partyId as EnterpriseId;
    if (await hasUnbilledBooking(enterprise, models)) return false;
    if (await paysAheadForRounds(enterprise, models)) return false;
    const parts = await models.bulkPurchases.memberParts(enterprise, [...phases.keys()]);
    return !parts.some((part) => isStillBilled(part, orThrow(phases.get(part.purchaseId), 'the phase of a purchase')));
  });
}

/** Whether the member has a basket that is not billed yet, or keeps credit for the next round of a supplier. */
async function paysAheadForRounds(enterprise: EnterpriseId, models: ReadModels) {
  const { orderRounds, directory } = models;
  const { entries } = await orderRounds.memberAnswers(enterprise, { first: searchLimit }, { status: 'FILLED' });
  if (entries.length === 0) return false;
  const rounds = await orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  const hasUnbilledBasket = rounds.some(({ billedAt, calledOffAt }) => billedAt === null && calledOffAt === null);
  if (hasUnbilledBasket) return true;
  const [member] = await directory.enterprisesById([enterprise]);
  const agreements = await orderRounds.agreementsById(rounds.map(({ agreementId }) => agreementId));
  const currentVersions = agreements.flatMap(({ versions }) => versions).filter(({ status }) => status === 'CURRENT');
  const requiresPrepayment = currentVersions.some(
    ({ terms }) => terms.paidAhead && terms.expiresAt > models.clock.now(),
  );
  return requiresPrepayment && member?.membership === 'MEMBER';
}

/** Whether the member booked something of the association that is not free. A consortium's bills have a book of their own. */
async function hasUnbilledBooking(enterprise: EnterpriseId, models: ReadModels) {
  const filter = { enterprise, statuses: unbilledStatuses };
  const { entries } = await models.bookings.bookings(wholeList, filter);
  return entries.some(({ assetId, expectedCharge }) => isOfAssociation(assetId) && expectedCharge?.minor !== 0);
}

/** Whether the member will get a bill for its part in a purchase underway. */
function isStillBilled({ response, demand, commitment, allocations }: ParticipantDocument, phase: BulkPurchasePhase) {
  // After a wrong invoice was taken back, nothing is charged until the right one is recorded.
  const chargedAmount = sumAmounts(allocations);
  if (chargedAmount !== 0 || response === 'DECLINED') return false;
  if (commitment) return commitment.status === 'BINDING';
  return demand !== null && phasesBeforeOrder.includes(phase);
}
