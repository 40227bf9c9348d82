// What an account amounts to: its open items, what is owed in either direction, and the free reserve of a book.
// All amounts are in minor units. An item's `minor` is above zero for a debt of the party, and below zero for a credit.
// Its `left` is the part that was not reversed. An item that is `bound` is an advance or a deposit for a joint action.
import { sumBy } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Action, Party, WholeAction } from '../events';
import { isOfAction, type AccountState, type Entered, type Item, type Match, type OpenAccount } from './account';
import { inPostingOrder, itemsOfAction, itemsOfDocument, itemsOfReserve, signedAmountLeft } from './items';
import { paymentOfDifference } from './item-ids';

/** The matches of an item, in the order in which they were made. */
export const getMatches = ({ items, matches }: OpenAccount, id: string): Match[] =>
  getOrThrow(items, id).matchedBy.map((key) => getOrThrow(matches, key));

/** What money settled of an item, without set-offs and write-offs. It has the item's sign. */
export function sumPayments(account: AccountState, id: string): number {
  if (account.status !== 'OPEN' || !account.items.has(id)) return 0;
  return sumBy(getMatches(account, id), ({ debit, credit, minor }) => {
    const isPayment = getOrThrow(account.items, debit === id ? credit : debit).kind === 'PAYMENT';
    return isPayment ? minor * (debit === id ? 1 : -1) : 0;
  });
}

/** The items with an open part, in the order of posting. */
export const openItems = ({ items, open }: OpenAccount): Item[] =>
  inPostingOrder([...open].map((id) => getOrThrow(items, id)));

/**
 * Adds up the open amounts of some items. It leaves out write-offs, since the books contain only their matched part.
 */
const sumOpen = (account: OpenAccount, isCounted: (item: Item) => boolean): number =>
  sumBy(openItems(account), (item) => (item.kind !== 'WRITE_OFF' && isCounted(item) ? item.open : 0));

const totalDebt = (account: OpenAccount): number => sumOpen(account, ({ minor }) => minor > 0);

/** What the party owes minus what it is owed, in minor units. */
export const netDebt = (account: OpenAccount): number => totalDebt(account) - totalCredit(account);

/** The unmatched amounts in the party's favour: what it is owed, and what it paid above its debts. */
export const totalCredit = (account: OpenAccount): number => sumOpen(account, ({ minor }) => minor < 0);

/**
 * Calculates the credit that is neither bound to a joint action nor reserved by a payout that waits for approval.
 * @param payer somebody who paid for the party, such as a guarantor. If given, only this payer's credit counts.
 */
export function freeCredit(account: OpenAccount, payer?: Party): number {
  const credit = sumOpen(account, (item) => item.minor < 0 && !item.bound && item.payer?.id === payer?.id);
  return credit - reservedCredit(account, payer);
}

/** The sum of the payouts that wait for approval. */
export function reservedCredit(account: OpenAccount, payer?: Party): number {
  const isWaitingPayout = ({ kind, amount, bound, undoes, ...item }: Entered): boolean =>
    kind === 'PAYMENT' && amount.minor > 0 && !bound && undoes === undefined && item.payer?.id === payer?.id;
  const waitingPayouts = account.entered.filter(isWaitingPayout);
  // A payout in another currency has `settledAmount`, which is in the account's currency.
  return sumBy([...waitingPayouts.values()], ({ amount, settledAmount = amount }) => settledAmount.minor);
}

/** The party's credit and its advances for a joint action, less its debts. */
export function creditForAction(state: AccountState, action: WholeAction): number {
  if (state.status === 'ABSENT') return 0;
  const isUsableForAction = (item: Item): boolean => !item.bound || isOfAction(item, action);
  const usableCredit = sumOpen(state, (item) => item.minor < 0 && isUsableForAction(item));
  return usableCredit - totalDebt(state);
}

/** All advances that the party received for a joint action, even if they were matched since. */
export function totalAdvanced(state: AccountState, action: WholeAction): number {
  if (state.status === 'ABSENT') return 0;
  const advances = itemsOfAction(state.items, action).filter(({ kind, minor }) => kind === 'PAYMENT' && minor > 0);
  return sumBy(advances, ({ left }) => left);
}

/**
 * Calculates the book's free reserve, which may pay for costs. An item posted `against` the reserve adds to it, and a
 * transfer `to` the reserve draws on it. What the joint action `exceptAction` added is not counted.
 */
export function freeReserve(state: AccountState, exceptAction?: Action): number {
  if (state.status === 'ABSENT') return 0;
  const originals = itemsOfReserve(state.items).filter(({ undoes }) => undoes === undefined);
  const isExcepted = (item: Item): boolean => exceptAction !== undefined && isOfAction(item, exceptAction);
  const additions = originals.filter((item) => item.against === 'reserve' && !isExcepted(item));
  const withdrawals = originals.filter(({ to }) => to === 'reserve');
  return sumBy(additions, signedAmountLeft) - sumBy(withdrawals, signedAmountLeft);
}

/** Whether there is a valid invoice with this number. */
export const hasDocument = (state: AccountState, number: string): boolean =>
  state.status === 'OPEN' && itemsOfDocument(state.items, number).some(({ left }) => left > 0);

/** Whether nothing is owed in either direction, and no entry waits for a decision. */
export const isSettled = (state: AccountState): boolean =>
  state.status === 'ABSENT' || (sumOpen(state, () => true) === 0 && state.entered.isEmpty());

/** The items that settled an obligation, such as payments, each with the amount that it settled. */
export const settlingCredits = (account: OpenAccount, { matchedBy }: Item) =>
  matchedBy
    .map((key) => getOrThrow(account.matches, key))
    .filter(({ minor }) => minor > 0)
    .map(({ credit, minor }) => ({ credit: payingItem(account, credit), minor }));

/** A small difference that was let go, or a difference of exchange rates, counts as a part of its payment. */
const payingItem = ({ items }: OpenAccount, id: string): Item => getOrThrow(items, paymentOfDifference(id) ?? id);
