// A sale lowers a member's advance by an obligation with `keepsPayout`. It is taken off the member's credits, so bills
// that they had settled are open again. A credit that was paid out stands, and the member owes the amount back.
import { omit } from 'es-toolkit';
import { findItem, type AccountState, type Item, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { itemsOfAction } from '../state/items';
import type { Obligation } from './obligation';

const isPaidOut = (account: OpenAccount, { itemId }: Item): boolean =>
  getMatches(account, itemId).some(({ debit, minor }) => minor > 0 && findItem(account, debit)?.kind === 'PAYMENT');

/** Removes `undoes` if the credit that it names was paid out. The obligation then becomes a new debt. */
export function withoutPaidCredit(obligation: Obligation, state: AccountState): Obligation {
  if (!obligation.keepsPayout || state.status !== 'OPEN') return obligation;
  const credit = findItem(state, obligation.undoes);
  return credit && isPaidOut(state, credit) ? omit(obligation, ['undoes']) : obligation;
}

/** An advance that was raised has several credits, and the sale names only the last. This lists the ids of earlier ones. */
export function listEarlierAdvances(account: OpenAccount, { keepsPayout, undoes, action }: Obligation): string[] {
  const namedCredit = keepsPayout && findItem(account, undoes);
  if (!namedCredit) return [];
  return itemsOfAction(account.items, action)
    .filter((item) => item.kind === 'OBLIGATION' && item.minor < 0 && item.undoes === undefined)
    .filter((credit) => credit.nth < namedCredit.nth && !isPaidOut(account, credit))
    .map(({ itemId }) => itemId)
    .reverse();
}
