// The processes of joint actions use these functions to build their commands to accounts (reactions), and to learn
// about payments. Posting the same item again changes nothing.
import { ifSet, negateMoney, orThrow, type Instant, type Money, type RecordedEvent } from '@jointly/kernel';
import type { Reaction } from '../../framework/process-manager';
import { bookOf, associationBook } from '../../framework/streams';
import type { Action, Party, Standing, Posting } from '../events';
import type { Obligation } from '../rules/obligation';
import { wholeBillId } from '../state/item-ids';

export const memberParty = (id: string): Party => ({ kind: 'MEMBER', id });
export const supplierParty = (id: string): Party => ({ kind: 'SUPPLIER', id });

export const ownAccount = (book = associationBook): Party => ({ kind: 'BOOK', id: book });

/** The party to whom a cost of a joint action is owed: a supplier, or the book's own account if none is named. */
export const creditor = ({ id }: Action, supplierId?: string): Party =>
  supplierId === undefined ? ownAccount(bookOf(id)) : supplierParty(supplierId);

interface Owed extends Omit<Obligation, 'party' | 'amount' | 'leaves' | 'dueAt' | 'datedAt' | 'undoes'> {
  readonly amount: Money;
  /** Absent if it is due at once. */
  readonly dueAt?: Instant | undefined;
  /** The accounting date, such as the date of an invoice. Absent for the time of the event that is reacted to. */
  readonly datedAt?: Instant | undefined;
  /** An earlier item. If the new amount is a reduction, it is taken off that earlier item first. */
  readonly undoes?: string | undefined;
}

/**
 * Posts an amount that the party owes for an action, or is owed if the amount is negative. Nothing is posted for zero.
 */
export const postDebt = (party: Party, { dueAt, undoes, ...item }: Owed): Reaction[] =>
  item.amount.minor === 0 ? [] : [commandOnAccount('PostObligation', party, { ...item, ...ifSet({ dueAt, undoes }) })];

const commandOnAccount = (
  type: string,
  party: Party,
  { datedAt, ...item }: Pick<Owed, 'action' | 'datedAt'>,
): Reaction => ({
  type,
  data: { party, ...item, ...ifSet({ datedAt }) },
});

/** Posts an amount that the party is owed. */
export const postCredit = (party: Party, { amount, ...item }: Owed): Reaction[] =>
  postDebt(party, { ...item, amount: negateMoney(amount) });

/** Cancels the item with the id `undoes`. If `leaves` is given, that amount of the item stays owed. */
export const postCancellation = (
  party: Party,
  item: Pick<Owed, 'itemId' | 'action' | 'book' | 'undoes' | 'datedAt' | 'purpose' | 'isVoid' | 'disputed'> & {
    readonly leaves?: Money;
  },
): Reaction[] => [commandOnAccount('PostObligation', party, item)];

/** Tells the member's account to update its waiver: the amount that the member need not prepay for the joint action. */
export const noteWaiver = (member: string, action: Action): Reaction[] => [
  commandOnAccount('NoteWaiver', memberParty(member), { action }),
];

interface Transfer extends Pick<Owed, 'itemId' | 'action' | 'amount' | 'datedAt' | 'undoes'> {
  readonly against: string;
  readonly to: string;
}

/**
 * Credits the ledger account `against` and debits the account `to`, in the book of the joint action. So a reserve in
 * `against` grows, and one in `to` shrinks. A negative amount does the opposite.
 */
export const postTransfer = (item: Transfer): Reaction[] =>
  item.amount.minor === 0 ? [] : [commandOnAccount('PostTransfer', ownAccount(bookOf(item.action.id)), item)];

/**
 * Lists the items of joint actions that an account's event settled or opened again. The event has them in its field
 * `standing`, with their open amounts. A new item that is open is left out, since the joint action itself posted it.
 * A joint action does not know that an account has divided its bill, so each part is listed with the whole bill's id.
 * @param kind limits the list to joint actions of this kind
 */
export function itemsWithNewStatus({ type, data }: RecordedEvent, kind?: string): readonly ChangedItem[] {
  const { party, itemId, standing = [] } = data as unknown as Partial<Posting>;
  const newItemId = type === 'ItemPosted' ? itemId : undefined;
  const changedItems: ChangedItem[] = [];
  for (const { action, ...item } of standing) {
    if (!action || (kind !== undefined && action.kind !== kind)) continue;
    const isNewAndOpen = item.itemId === newItemId && item.open !== 0;
    if (isNewAndOpen) continue;
    const billId = wholeBillId(item.itemId);
    changedItems.push({ ...item, itemId: billId, action, party: orThrow(party, 'the party of an account’s event') });
  }
  return changedItems;
}

type ChangedItem = Standing & { readonly party: Party; readonly action: Action };
