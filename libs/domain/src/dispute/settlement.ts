import { ifSet, negateMoney, type Instant } from '@jointly/kernel';
import type { AccountEvent, Posting } from '../accounts/events';
import { memberParty, postCancellation, postTransfer } from '../accounts/settlement/postings';
import { cancellationId, isChangeByDispute } from '../accounts/state/item-ids';
import { defineProcessManager, type Reaction } from '../framework/process-manager';
import type { DisputeEvent, RecordedDisputeEvent } from './events';

/**
 * Connects disputes with accounts, as a table of reactions without state: a disputed item is put on hold, and a
 * decision is posted. If the item is on no account, the accounts ignore this.
 */
export const disputeSettlementProcess = defineProcessManager<DisputeEvent | AccountEvent>('dispute-settlement', {
  DisputeOpened: ({ data }) => [markItem(data, { disputeId: data.disputeId })],
  DisputeWithdrawn: ({ data }) => [markItem(data)],
  DisputeLapsed: ({ data }) => [markItem(data)],
  DisputeDecided: ({ data }) => {
    const { amount, liftsReduction, wasLate, restored, dueAt } = data;
    const givesTime = wasLate ? restored : (amount ?? liftsReduction);
    const newDueDate = givesTime ? { dueAt, ...ifSet({ restored }) } : undefined;
    return [...cancelEarlierDecision(data), ...reduceItem(data), markItem(data, newDueDate)];
  },
  ItemPosted: ({ data }) => bookLossOfSharedCost(data),
});

type DisputedItem = RecordedDisputeEvent<'DisputeLapsed'>['data'];
type Outcome = RecordedDisputeEvent<'DisputeDecided'>['data'];

/** Builds the command that puts the item on hold (with `disputeId`) or releases it, perhaps with a new `dueAt`. */
const markItem = (
  { enterpriseId, lineId: itemId, action }: DisputedItem,
  change?: { readonly disputeId: string } | { readonly dueAt: Instant; readonly restored?: number },
): Reaction => ({ type: 'DisputeItem', data: { party: memberParty(enterpriseId), action, itemId, ...change } });

const cancelEarlierDecision = ({ enterpriseId, action, replaces: earlierId }: Outcome): Reaction[] =>
  earlierId === undefined
    ? []
    : postCancellation(memberParty(enterpriseId), { itemId: cancellationId(earlierId), action, undoes: earlierId });

/** Cancels the part of the item that is above the decided amount. The reduction gets the id of the outcome. */
const reduceItem = ({ enterpriseId, action, lineId, outcomeId, amount: stillOwed, disputed }: Outcome): Reaction[] =>
  stillOwed
    ? postCancellation(memberParty(enterpriseId), {
        itemId: outcomeId,
        action,
        undoes: lineId,
        leaves: stillOwed,
        ...ifSet({ disputed }),
      })
    : [];

/**
 * Books a loss if a dispute lowered a member's part of a shared cost. The total cost and the parts of the other members
 * stay the same, so the association bears the difference.
 */
function bookLossOfSharedCost(posting: Posting): Reaction[] {
  const { itemId, action, against, amount } = posting;
  // A part of a shared cost is the only kind of item that names no opposite ledger account in `against`.
  const isSharedCost = against === undefined;
  if (!isChangeByDispute(posting) || !action || !isSharedCost) return [];
  const loss = negateMoney(amount);
  return postTransfer({ itemId: `${itemId}_loss`, action, amount: loss, against: 'action', to: 'loss' });
}
