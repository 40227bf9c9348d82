import { money } from '@jointly/kernel';
import type { AccountEvent } from '../accounts/events';
import { defineProcessManager, type Reaction } from '../framework/process-manager';
import { memberParty, postCancellation, postTransfer } from '../accounts/settlement/postings';
import type { DisputeEvent, RecordedDisputeEvent } from './events';

/**
 * Connects disputes with accounts, as a table of reactions without state: a disputed item is put on hold, and a
 * decision is posted. If the item is on no account, the accounts ignore this.
 */
export const disputeSettlementProcess = defineProcessManager<DisputeEvent | AccountEvent>('dispute-settlement', {
  DisputeOpened: ({ data }) => [holdOrRelease(data, { disputeId: data.disputeId })],
  DisputeWithdrawn: ({ data }) => [holdOrRelease(data)],
  DisputeLapsed: ({ data }) => [holdOrRelease(data)],
  DisputeDecided: ({ data }) => {
    const { enterpriseId, action, lineId, outcomeId: itemId, amount: leaves, replaces, dueAt } = data;
    const party = memberParty(enterpriseId);
    // A new decision first undoes the one that it replaces. `leaves` is the item's new amount, if it changes.
    return [
      ...(replaces === undefined
        ? []
        : postCancellation(party, { itemId: `${replaces}_back`, action, undoes: replaces })),
      ...(leaves ? postCancellation(party, { itemId, action, undoes: lineId, leaves }) : []),
      holdOrRelease(data, leaves && { dueAt }),
    ];
  },
  ItemPosted: ({ data: { itemId, undoes = '', action, against, amount } }) => {
    // The costs that members share are fixed, so the association bears what one of them no longer owes.
    const isOutcome = itemId.startsWith('outcome_') || undoes.startsWith('outcome_');
    // All other kinds of item say what they are posted `against`.
    const isSharedCost = against === undefined;
    if (!isOutcome || !action || !isSharedCost) return [];
    const lost = money(-amount.minor, amount.currency);
    return postTransfer({ itemId: `${itemId}_loss`, action, amount: lost, against: 'action', to: 'loss' });
  },
});

/** Puts the item on hold if a dispute is named, and otherwise releases it. */
const holdOrRelease = ({ enterpriseId, lineId: itemId, action }: Data, change: object = {}): Reaction => ({
  type: 'DisputeItem',
  data: { party: memberParty(enterpriseId), action, itemId, ...change },
});
type Data = RecordedDisputeEvent<'DisputeLapsed'>['data'];
