// Finds the spending in a consortium's book and sends `NoteSpending` for it, so that it counts against the budget.
// Money is spent on a joint action of any kind, or by an "own entry": an expense that belongs to no joint action.
import { ifSet, money, type Money, type RecordedEvent } from '@jointly/kernel';
import { categoryOfAccount, isJointAction } from '../../accounts/chart';
import type { AccountEvent, NewItem, Posting } from '../../accounts/events';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { associationBook, bookOf } from '../../framework/streams';

/** Sends the spending to the consortium that owns the book. A consortium's book has the id of the consortium. */
function noteSpending(book: string | undefined, spending: Reaction['data']): Reaction[] {
  const isAssociationsBook = book === undefined || book === associationBook;
  if (isAssociationsBook) return [];
  return [{ type: 'NoteSpending', data: { consortiumId: book, ...spending } }];
}

/**
 * Returns an item's amount as spending: above zero if the book's owner pays money or comes to owe it. An obligation's
 * own amount is what the other party owes, so its sign is turned.
 */
const outgoingAmount = ({ kind, amount }: NewItem): Money =>
  money(kind === 'OBLIGATION' ? -amount.minor : amount.minor, amount.currency);

/** Whether an item belongs to no joint action, and is booked to a category of income or expense. */
function isOwnEntry({ kind, action: jointAction, against, to }: NewItem): boolean {
  if (jointAction) return false;
  if (kind !== 'TRANSFER' && kind !== 'OBLIGATION') return false;
  const account = to ?? against;
  return categoryOfAccount(account) !== undefined;
}

/** Notes a posted own entry as billed. An entry that `undoes` an expense lowers what was billed for that expense. */
function noteOwnEntry(posting: Posting, { occurredAt }: RecordedEvent): Reaction[] {
  const { book, itemId, undoes, against, to, paidAt, datedAt, aboveLimit } = posting;
  const amount = outgoingAmount(posting);
  const billedSpending = { stage: 'BILLED', amount, spentAt: paidAt ?? datedAt ?? occurredAt };
  const isReversal = undoes !== undefined;
  const isIncoming = amount.minor < 0;
  if (isIncoming) return isReversal ? noteSpending(book, { on: undoes, ...billedSpending }) : [];
  const account = to ?? against;
  const reversesIncome = isReversal && !account?.startsWith('expense');
  if (reversesIncome) return [];
  return noteSpending(book, { on: itemId, ...billedSpending, ...ifSet({ aboveLimit }) });
}

/**
 * Notes an item that was posted for a joint action. Advances and suppliers' bills are spending, and reversing them
 * lowers it. The debts of buyers, and the debts and credits of members, are no spending.
 */
function noteJointAction(posting: Posting): Reaction[] {
  const { book, party, kind, action, against, undoes } = posting;
  const amount = outgoingAmount(posting);
  if (!action || !isJointAction(action) || action.kind === 'consortium') return [];
  const isAdvance = kind === 'PAYMENT';
  const isBill = kind === 'OBLIGATION' && party.kind !== 'MEMBER';
  if (!isAdvance && !isBill) return [];

  const isOutgoing = amount.minor > 0;
  const isReversal = undoes !== undefined;
  const isIncome = !isOutgoing && !isReversal;
  const reversesIncome = isOutgoing && isReversal;
  if (isIncome || reversesIncome) return [];
  if (isAdvance) return noteSpending(book, { on: action.id, stage: 'ADVANCED', amount });

  // A production run of a shared asset is checked against the limit alone, so its cost is noted under the run's id.
  const isCostOfRun = action.kind === 'sharedAsset' && against === undefined;
  const runId = isCostOfRun ? action.part : undefined;
  const stage = against === 'asset' ? 'ACQUIRED' : 'BILLED';
  return noteSpending(book, { on: runId ?? action.id, stage, amount });
}

/** What the events of a purchase or a round say about its order. A cancellation has no amount. */
interface Order {
  readonly purchaseId: string;
  readonly roundId?: string;
  readonly landedCost?: Money;
  readonly total?: Money;
}

const eventsOfOrders = new Set([
  'PurchaseConfirmed',
  'PurchaseOrderCorrected',
  'BulkPurchaseCancelled',
  'RoundOrderPlaced',
  'RoundOrderCorrected',
  'OrderRoundCancelled',
]);

function noteOrder({ type, data }: RecordedEvent): Reaction[] {
  if (!eventsOfOrders.has(type)) return [];
  const order = data as unknown as Order;
  const actionId = order.roundId ?? order.purchaseId;
  const amount = order.total ?? order.landedCost;
  return noteSpending(bookOf(actionId), { on: actionId, stage: 'ORDERED', ...ifSet({ amount }) });
}

/**
 * Reports the spending that follows from accounts and orders. An own expense counts as soon as it is entered, before it
 * is approved. Otherwise several waiting expenses could each use the same rest of the budget.
 */
export const spendingProcess = defineProcessManager<AccountEvent>(
  'spending',
  {
    ItemEntered: ({ data }) => {
      if (!isOwnEntry(data) || data.undoes !== undefined) return [];
      const amount = outgoingAmount(data);
      if (amount.minor <= 0) return [];
      return noteSpending(data.book, {
        on: data.itemId,
        stage: 'ORDERED',
        amount,
        ...ifSet({ replaces: data.replaces }),
      });
    },
    // A note without an amount says that nothing is ordered any more.
    ItemRejected: ({ data }) => noteSpending(data.book, { on: data.itemId, stage: 'ORDERED' }),
    ItemPosted: (event) => (isOwnEntry(event.data) ? noteOwnEntry(event.data, event) : noteJointAction(event.data)),
  },
  noteOrder,
);
