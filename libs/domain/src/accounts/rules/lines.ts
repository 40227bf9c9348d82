// The double entry of each posting, for the association's books.
import { sum } from 'es-toolkit';
import { addTo, orThrow } from '@jointly/kernel';
import { accountsOfBook } from '../chart';
import type { Action, EntryLine, MatchChange, NewItem } from '../events';
import type { Item, OpenAccount } from '../state/account';
import type { Draft } from './draft';

/** Accounts that a book has only once, such as its bank account. */
const accountOfBook = new RegExp(`^(${accountsOfBook})$`);

/** The full name of an account. Accounts of joint actions are kept for each joint action. */
function fullName(account: string, action?: Action): string {
  if (accountOfBook.test(account)) return account;
  const { kind, id } = orThrow(action, 'the joint action of a ledger account');
  return `${account}:${kind}:${id}`;
}

const nameLossAccount = ({ against = 'loss', action }: Item): string => fullName(against, action);

/**
 * Builds the double entry of a posting, with debits above zero. One line is for the party's account or, in a transfer,
 * for the account `to`. The other lines are for the opposite accounts. An amount that is written off is a loss of the
 * book, and a write-off that is undone is a gain. A lost advance is a cost of its joint action.
 */
export function doubleEntryLines(draft: Draft, { kind, amount, action, against, to }: NewItem): EntryLine[] {
  const oppositeAmounts = new Map<string, number>();
  // A write-off counts only as far as it is matched. The matches are added below.
  if (kind !== 'WRITE_OFF') {
    const usualAccount = kind === 'PAYMENT' ? 'bank' : 'action';
    addTo(oppositeAmounts, fullName(against ?? usualAccount, action), -amount.minor);
  }
  for (const change of draft.changes) {
    const writeOff = findWriteOff(draft, change);
    if (!writeOff) continue;
    addTo(oppositeAmounts, nameLossAccount(writeOff), -Math.sign(writeOff.minor) * change.minor);
  }
  const ownAmount = -sum([...oppositeAmounts.values()]);
  const ownAccount = to === undefined ? `party:${draft.account.whose.party.id}` : fullName(to, action);
  const oppositeLines = [...oppositeAmounts].map(([account, minor]) => ({ account, minor }));
  return [{ account: ownAccount, minor: ownAmount }, ...oppositeLines].filter(({ minor }) => minor !== 0);
}

/** The double entry of this amount that a write-off covers. It is a gain if the association owed it. */
export const lossLines = ({ whose }: OpenAccount, writeOff: Item, minor: number): EntryLine[] => [
  { account: `party:${whose.party.id}`, minor: Math.sign(writeOff.minor) * minor },
  { account: nameLossAccount(writeOff), minor: -Math.sign(writeOff.minor) * minor },
];

/** The side of a match that is a write-off, if one is. */
export const findWriteOff = (draft: Draft, { debit, credit }: MatchChange): Item | undefined =>
  [debit, credit].map((id) => draft.item(id)).find(({ kind }) => kind === 'WRITE_OFF');
