// What an account amounts to: its open items, what is owed in either direction, and the free reserve of a book.
import { getOrThrow } from '../../framework/get-or-throw';
import type { Action, Party } from '../events';
import { inOrder, itemsOfAction, itemsOfDocument, itemsOfReserve } from './items';
import { isOfAction, type AccountState, type Entered, type Item, type Match, type OpenAccount } from './account';

/** In the order in which they were made. */
export const matchesOf = ({ items, matches }: OpenAccount, id: string): Match[] =>
  getOrThrow(items, id).matchedBy.map((key) => getOrThrow(matches, key));

/** The items with an open part, in the order of posting. */
export const openItems = ({ items, open }: OpenAccount): Item[] =>
  inOrder([...open].map((id) => getOrThrow(items, id)));

/** Leaves out write-offs, since the books contain only their matched part. */
const openOf = (account: OpenAccount, isCounted: (item: Item) => boolean): number =>
  openItems(account).reduce((sum, item) => sum + (item.kind !== 'WRITE_OFF' && isCounted(item) ? item.open : 0), 0);

/** What the party owes minus what it is owed, in minor units. */
export const netOf = (account: OpenAccount): number => openOf(account, ({ minor }) => minor > 0) - creditOf(account);

/** The unmatched amounts in the party's favour: what it is owed, and what it paid above its debts. */
export const creditOf = (account: OpenAccount): number => openOf(account, ({ minor }) => minor < 0);

/** The credit of the party, or of its payer, that is neither for a joint action nor reserved to be paid out. */
export function freeCredit(account: OpenAccount, payer?: Party): number {
  const isTheirs = (of: Pick<Item, 'payer'>): boolean => of.payer?.id === payer?.id;
  const isWaitingPayout = ({ kind, amount, bound, undoes, ...item }: Entered): boolean =>
    kind === 'PAYMENT' && amount.minor > 0 && !bound && undoes === undefined && isTheirs(item);
  const waitingPayouts = account.entered.filter(isWaitingPayout);
  const credit = openOf(account, ({ minor, bound, ...item }) => minor < 0 && !bound && isTheirs(item));
  return waitingPayouts.reduce((left, { amount, settledAmount = amount }) => left - settledAmount.minor, credit);
}

/** The party's credit and its advances for a joint action, less its debts. */
export const creditFor = (state: AccountState, action: Pick<Action, 'kind' | 'id'>): number =>
  state.status === 'ABSENT'
    ? 0
    : openOf(state, (item) => item.minor < 0 && (!item.bound || isOfAction(item, action))) -
      openOf(state, ({ minor }) => minor > 0);

/** All advances that the party received for a joint action, even if they were matched since. */
export const advancedFor = (state: AccountState, action: Pick<Action, 'kind' | 'id'>): number =>
  state.status === 'ABSENT'
    ? 0
    : itemsOfAction(state.items, action)
        .filter(({ kind, minor }) => kind === 'PAYMENT' && minor > 0)
        .reduce((sum, { left }) => sum + left, 0);

/** The book's free reserve, which may pay for costs, without what this joint action added to it. */
export const freeReserve = (state: AccountState, exceptAction?: Action): number =>
  state.status === 'ABSENT'
    ? 0
    : itemsOfReserve(state.items).reduce((sum, item) => {
        const { minor, left, against, to, undoes } = item;
        const moved = undoes === undefined ? Math.sign(minor) * left : 0;
        const isCounted = against === 'reserve' && !(exceptAction && isOfAction(item, exceptAction));
        return sum + (isCounted ? moved : 0) - (to === 'reserve' ? moved : 0);
      }, 0);

/** Whether there is a valid invoice with this number. */
export const hasDocument = (state: AccountState, number: string): boolean =>
  state.status === 'OPEN' && itemsOfDocument(state.items, number).some(({ left }) => left > 0);

/** Whether nothing is owed in either direction, and no entry waits for a decision. */
export const isSettled = (state: AccountState): boolean =>
  state.status === 'ABSENT' || (openOf(state, () => true) === 0 && state.entered.isEmpty());
