// What an account amounts to: its open items, what is owed in either direction, and the free reserve of a book.
import { sumBy } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Action, Party, WholeAction } from '../events';
import { isOfAction, type AccountState, type Entered, type Item, type Match, type OpenAccount } from './account';
import { inPostingOrder, itemsOfAction, itemsOfDocument, itemsOfReserve, signedAmountLeft } from './items';

/** The matches of an item, in the order in which they were made. */
export const getMatches = ({ items, matches }: OpenAccount, id: string): Match[] =>
  getOrThrow(items, id).matchedBy.map((key) => getOrThrow(matches, key));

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

/** The credit of the party, or of its payer, that is neither for a joint action nor reserved to be paid out. */
export function freeCredit(account: OpenAccount, payer?: Party): number {
  const hasSamePayer = (item: Pick<Item, 'payer'>): boolean => item.payer?.id === payer?.id;
  const isWaitingPayout = ({ kind, amount, bound, undoes, ...item }: Entered): boolean =>
    kind === 'PAYMENT' && amount.minor > 0 && !bound && undoes === undefined && hasSamePayer(item);
  const waitingPayouts = account.entered.filter(isWaitingPayout);
  const credit = sumOpen(account, ({ minor, bound, ...item }) => minor < 0 && !bound && hasSamePayer(item));
  return waitingPayouts.reduce((left, { amount, settledAmount = amount }) => left - settledAmount.minor, credit);
}

/** The party's credit and its advances for a joint action, less its debts. */
export const creditForAction = (state: AccountState, action: WholeAction): number =>
  state.status === 'ABSENT'
    ? 0
    : sumOpen(state, (item) => item.minor < 0 && (!item.bound || isOfAction(item, action))) - totalDebt(state);

/** All advances that the party received for a joint action, even if they were matched since. */
export function totalAdvanced(state: AccountState, action: WholeAction): number {
  if (state.status === 'ABSENT') return 0;
  const advances = itemsOfAction(state.items, action).filter(({ kind, minor }) => kind === 'PAYMENT' && minor > 0);
  return sumBy(advances, ({ left }) => left);
}

/** The book's free reserve, which may pay for costs, without what this joint action added to it. */
export function freeReserve(state: AccountState, exceptAction?: Action): number {
  if (state.status === 'ABSENT') return 0;
  const originals = itemsOfReserve(state.items).filter(({ undoes }) => undoes === undefined);
  const credited = originals.filter(
    (item) => item.against === 'reserve' && !(exceptAction && isOfAction(item, exceptAction)),
  );
  const debited = originals.filter(({ to }) => to === 'reserve');
  return sumBy(credited, signedAmountLeft) - sumBy(debited, signedAmountLeft);
}

/** Whether there is a valid invoice with this number. */
export const hasDocument = (state: AccountState, number: string): boolean =>
  state.status === 'OPEN' && itemsOfDocument(state.items, number).some(({ left }) => left > 0);

/** Whether nothing is owed in either direction, and no entry waits for a decision. */
export const isSettled = (state: AccountState): boolean =>
  state.status === 'ABSENT' || (sumOpen(state, () => true) === 0 && state.entered.isEmpty());
