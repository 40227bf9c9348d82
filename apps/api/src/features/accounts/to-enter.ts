import type { ReadModels } from '@jointly/installation';
import { days, groupBy, later, type Instant } from '@jointly/kernel';
import { wholeList, type ItemDocument, type ItemFilter } from '@jointly/read-models';
import { partition, sortBy, uniqBy } from 'es-toolkit';
import type { ToDo } from '../joint-actions/tasks';
import { inKeptBooks } from './kept-books';
import { refundable } from './refundable';

/** A payment is listed from this long before it is due. */
const leadTime = days(7);

/**
 * For people who enter payments: each bill of a supplier, the money that has to be paid back to members, and the joint
 * actions for which another payment is due, in or out.
 */
export const findPaymentsToEnter = inKeptBooks(async (book, { own, models }) => {
  const open = await loadUnentered({ book }, models);
  const itemsToEnter = open.filter(({ partyId }) => !(book && own.some((id) => id === partyId)));
  const [bills, others] = partition(itemsToEnter, isSuppliersBill);
  const refunds = book ? [] : await refundable(others, models);
  // What a consortium owes without a due date, such as a dividend, is due at once.
  const dated = book ? others.map((item) => ({ ...item, dueAt: item.dueAt ?? item.recordedAt })) : others;
  return [
    ...bills.filter(({ disputeId }) => disputeId === null).map(taskFor),
    ...dueByAction(dated, later(models.clock.now(), leadTime)),
    ...refunds.map(taskFor),
  ];
});

/** All open items that match, without those for which an entry waits for a second person. */
export async function loadUnentered(only: ItemFilter, { accounts }: ReadModels): Promise<ItemDocument[]> {
  const { entries: open } = await accounts.items(wholeList, { ...only, open: true });
  const { entries: entered } = await accounts.items(wholeList, { status: 'ENTERED' });
  const byAccount = groupBy(entered, accountOf);
  return open.filter((item) => !byAccount.get(accountOf(item))?.some((entry) => isEntryFor(entry, item)));
}

const accountOf = ({ bookId, partyId }: ItemDocument): string => `${bookId} ${partyId}`;

/** Whether an unconfirmed entry pays or reverses the item. A payment that names no item is known by its party and amount. */
export function isEntryFor(
  { partyId, amount, undoesId, settlesId, furtherBillIds }: ItemDocument,
  item: ItemDocument,
): boolean {
  if ([undoesId ?? settlesId, ...furtherBillIds].includes(item.id)) return true;
  return settlesId === null && partyId === item.partyId && amount.minor === item.open.minor;
}

/** The book's own bill is one too, although it may name no supplier. */
const isSuppliersBill = ({ kind, partyId, inFavourOf, actionId }: ItemDocument): boolean =>
  kind === 'INVOICE' ||
  (kind === 'ADVANCED' && !actionId) ||
  (kind === 'OPENING' && inFavourOf === 'PARTY' && partyId.startsWith('supplier_'));

const taskFor = ({ id: subjectId, dueAt }: ItemDocument): ToDo => ({ command: 'enterPayments', dueAt, subjectId });

/** One task for each joint action, for the payment that is due first. */
function dueByAction(items: readonly ItemDocument[], until: Instant): ToDo[] {
  // A cost without a supplier is often paid already, so its payment is asked for at once.
  const due = items.filter(({ actionId, dueAt, kind }) => actionId && dueAt && (dueAt <= until || kind === 'ADVANCED'));
  return uniqBy(sortBy(due, ['dueAt', 'inFavourOf']), ({ actionId }) => actionId).map((item) => ({
    ...taskFor(item),
    subjectId: item.actionId!,
    bookId: item.bookId,
    isPayout: item.inFavourOf === 'PARTY',
  }));
}
