// Reads an entry that waits for approval from the `changes` of its proposal.
import type { ResultOf } from 'gql.tada';
import type { changeFields } from '../../../parts/approvals/changes';
import { getNewValue } from '../../../parts/approvals/proposal';
import type { Money } from '../../../texts/formatter';
import type { doubtFields } from './doubts';

type Entry = ResultOf<typeof changeFields> & {
  readonly amount: Money | null;
  readonly doubts: ResultOf<typeof doubtFields> | null;
};

/** Returns the value that was entered in a field, untranslated, such as "OUT". Undefined if there is no such field. */
export const getEnteredValue = ({ changes }: Entry, field: string) => getNewValue(changes ?? [], field)[0]?.text;

export const hasField = ({ changes }: Entry, name: string): boolean =>
  Boolean(changes?.some(({ field }) => field === name));

/** Returns the real kind of an entry. The kind of its proposal is always `PAYMENT`, even for a write-off. */
export const getKind = (entry: Entry) =>
  getEnteredValue(entry, 'kind') as 'PAYMENT' | 'INCOME' | 'EXPENSE' | 'WRITE_OFF' | 'TRANSFER' | 'REVERSAL';

/** The reversal of a received payment goes out too. */
export const isPaidOut = (entry: Entry): boolean => getEnteredValue(entry, 'direction') === 'OUT';

export const isPaidIn = (entry: Entry): boolean => getKind(entry) === 'PAYMENT' && !isPaidOut(entry);

/** Whether the entry is a write-off, a loan or an advance. Loans and advances are payouts that name a joint action. */
export const givesCredit = (entry: Entry): boolean =>
  getKind(entry) === 'WRITE_OFF' || (getKind(entry) !== 'REVERSAL' && isPaidOut(entry) && hasField(entry, 'action'));

/** The amount, below zero if it is paid out. */
export const signedAmount = (entry: Entry): Money | null =>
  entry.amount && isPaidOut(entry) ? { ...entry.amount, amount: `-${entry.amount.amount}` } : entry.amount;

/**
 * Whether the entry shows on the bank statement or in the cash box. A correction does not. Nor does the reversal of a
 * mistake, which has the date of the wrong entry.
 */
export function movesMoney(entry: Entry): boolean {
  if (!hasField(entry, 'direction')) return false;
  const replaced = entry.doubts?.replaces;
  if (!replaced) return true;
  if (getKind(entry) !== 'REVERSAL') return false;
  const datedAt = getNewValue(entry.changes ?? [], 'datedAt')[0]?.at;
  return getEnteredValue(entry, 'isReturned') === 'true' || datedAt !== (replaced.belongsAt ?? replaced.datedAt);
}
