// Recognises a bank statement that is recorded in another bank account than the one that was chosen for it.
import { isBankAccount } from '@jointly/domain';
import { uniq } from 'es-toolkit';
import type { MovingItem } from './doubts';

interface Row {
  readonly day: string;
  readonly minor: number;
}

/** Pairs each row with the id of an entry that moved the same amount in this account on the same day. */
function findTwins(rows: readonly Row[], entries: readonly MovingItem[], account: string): [Row, string][] {
  const entriesOfAccount = entries.filter(({ moved }) => account in moved);
  const itemIds = new Map(entriesOfAccount.map(({ id, day, moved }) => [`${day} ${moved[account]}`, id]));
  return rows.flatMap((row): [Row, string][] => {
    const itemId = itemIds.get(`${row.day} ${row.minor}`);
    return itemId ? [[row, itemId]] : [];
  });
}

/**
 * Maps rows to the entries of another bank account that seem to record them. Two accounts can have the same fee, so
 * most rows must have such an entry. Rows after the last of them don't count, since the statement may be a newer one.
 */
export function findInOtherBank(rows: readonly Row[], entries: readonly MovingItem[], chosenAccount: string) {
  const banks = uniq(entries.flatMap(({ moved }) => Object.keys(moved))).filter(isBankAccount);
  const otherBanks = isBankAccount(chosenAccount) ? banks.filter((account) => account !== chosenAccount) : [];
  const coversMostRows = (twins: readonly [Row, string][]) => {
    const days = twins.map(([{ day }]) => day).sort();
    const lastDay = days.at(-1) ?? '';
    return twins.length > rows.filter(({ day }) => day <= lastDay).length / 2;
  };
  return new Map(otherBanks.map((account) => findTwins(rows, entries, account)).find(coversMostRows));
}
