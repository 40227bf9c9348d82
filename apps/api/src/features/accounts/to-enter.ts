// Finds the tasks of a treasurer: the payments that are due and that nobody has entered yet. They are looked for in
// each "book" that the person keeps, which is all accounts of the association or of one consortium.
import type { ReadModels } from '@jointly/installation';
import { days, groupBy, later, orThrow, type Instant } from '@jointly/kernel';
import { wholeList, type ItemDocument, type ItemFilter } from '@jointly/read-models';
import { partition, sortBy, uniqBy } from 'es-toolkit';
import type { ToDo } from '../joint-actions/tasks';
import { inKeptBooks } from './kept-books';
import { toAccountKey } from './left-to-enter';
import { refundable } from './refundable';

/** A payment is listed from this long before it is due. */
export const leadTime = days(7);

/**
 * Lists the tasks of a person who enters payments. There is one task for each supplier's bill, one for each refund to a
 * member, and one for each joint action in which another payment is due, in or out.
 */
export const findPaymentsToEnter = inKeptBooks(async (book, { own: ownEnterprises, models }) => {
  const isConsortiumsBook = book !== null;
  const unsettledItems = await loadUnentered({ book }, models);
  // In a consortium's book, the accounts of the viewer's own enterprises are left to other people.
  const itemsToEnter = isConsortiumsBook
    ? unsettledItems.filter(({ partyId }) => !ownEnterprises.some((id) => id === partyId))
    : unsettledItems;
  const [bills, otherItems] = partition(itemsToEnter, isSuppliersBill);
  const refunds = isConsortiumsBook ? [] : await refundable(otherItems, models);
  // What a consortium owes without a due date, such as a dividend, is due at once.
  const itemsWithDueDates = isConsortiumsBook
    ? otherItems.map((item) => ({ ...item, dueAt: item.dueAt ?? item.recordedAt }))
    : otherItems;
  return [
    ...bills.filter(({ disputeId }) => disputeId === null).map(toTask),
    ...listDueByAction(itemsWithDueDates, later(models.clock.now(), leadTime)),
    ...refunds.map(toTask),
  ];
});

/** All open items that match, without those for which an entry waits for a second person. */
export async function loadUnentered(filter: ItemFilter, { accounts }: ReadModels): Promise<ItemDocument[]> {
  const { entries: unsettledItems } = await accounts.items(wholeList, { ...filter, open: true });
  const { entries: waitingEntries } = await accounts.items(wholeList, { status: 'ENTERED' });
  const waitingEntriesByAccount = groupBy(waitingEntries, toAccountKey);
  const hasWaitingEntry = (item: ItemDocument): boolean => {
    const entriesOnAccount = waitingEntriesByAccount.get(toAccountKey(item)) ?? [];
    return entriesOnAccount.some((entry) => isEntryFor(entry, item));
  };
  return unsettledItems.filter((item) => !hasWaitingEntry(item));
}

/** Whether an unconfirmed entry pays or reverses the item. A payment that names no item is known by its party and amount. */
export function isEntryFor(
  { partyId, amount, undoesId, settlesId, furtherBillIds }: ItemDocument,
  item: ItemDocument,
): boolean {
  const namedItemIds = [undoesId ?? settlesId, ...furtherBillIds];
  if (namedItemIds.includes(item.id)) return true;
  return settlesId === null && partyId === item.partyId && amount.minor === item.open.minor;
}

/**
 * Whether the item is a bill that the book has to pay to a supplier. The book's own unpaid expense counts too, even if
 * it names no supplier.
 */
function isSuppliersBill({ kind, partyId, inFavourOf, actionId }: ItemDocument): boolean {
  const isOwnUnpaidExpense = kind === 'ADVANCED' && !actionId;
  const isOpeningDebtToSupplier = kind === 'OPENING' && inFavourOf === 'PARTY' && partyId.startsWith('supplier_');
  return kind === 'INVOICE' || isOwnUnpaidExpense || isOpeningDebtToSupplier;
}

const toTask = ({ id: subjectId, dueAt }: ItemDocument): ToDo => ({ command: 'enterPayments', dueAt, subjectId });

/** One task for each joint action, for the payment that is due first. */
function listDueByAction(items: readonly ItemDocument[], until: Instant): ToDo[] {
  const dueItems = items.filter(({ actionId, dueAt, kind }) => {
    if (!actionId || !dueAt) return false;
    // A cost without a supplier is often paid already, so its task appears at once.
    const isCostWithoutSupplier = kind === 'ADVANCED';
    return dueAt <= until || isCostWithoutSupplier;
  });
  const earliestFirst = sortBy(dueItems, ['dueAt', 'inFavourOf']);
  return uniqBy(earliestFirst, ({ actionId }) => actionId).map((item) => ({
    ...toTask(item),
    subjectId: orThrow(item.actionId, 'the joint action of a due payment'),
    bookId: item.bookId,
    isPayout: item.inFavourOf === 'PARTY',
  }));
}
