// The auditor's review marks entries that cite the same reference or the same paper, which is an attached photo or PDF.
// This file tells when such a repeat is routine and needs no mark. There are two harmless reasons: the entries are
// regular payments or instalments under one contract, or one bank statement shows them all.
import { isMoneyAccount } from '@jointly/domain';
import { groupBy, latest, sumMinor, type Instant } from '@jointly/kernel';
import { memoize } from 'es-toolkit';
import { daysBetween, inOrder } from '../rules/rule';
import type { Entry, Unseal } from './documents';
import type { Routine } from './mark-documents';
import { findSeries, lowerMedian } from './series';

/**
 * Matches the accounts of expenses that are usually paid under a contract.
 */
const contractAccounts = /^expense:(rent|staff|interest|bank_fees)$/;
const bankChargeAccounts = /^expense:(interest|bank_fees)$/;

/** A bank statement counts as the paper of an expense up to so many times the median expense of the same account. */
const mostTimesUsual = { ofBank: 20, other: 1.5 };

/** A monthly bank statement can't show an entry that is dated more days than this after it was first cited. */
const statementDays = 31;

/** Equal instalments that are closer together look like one payment that was entered twice. */
const instalmentGapDays = 5;

/** Says why it is harmless that an entry cites the same paper or reference as an earlier one. Undefined if it isn't. */
export type Excuse = (entry: Entry, earlier: Entry) => Routine | undefined;

const readAbsoluteMinor = ({ amount }: Entry): number => Math.abs(amount?.minor ?? 0);
const hasAccount = (accounts: RegExp, { account = '' }: Entry): boolean => accounts.test(account);
const daysApart = (first: Entry, second: Entry): number => Math.abs(daysBetween(first.datedAt, second.datedAt));
const isBankFeeOrTransfer = (entry: Entry): boolean =>
  hasAccount(bankChargeAccounts, entry) || isMoneyAccount(entry.account);

/** Whether the entry was imported from a bank's list of payments. */
export const isFromList = ({ paper }: Entry, unseal: Unseal) => unseal(paper?.uri)?.startsWith('evidence-list:');

/**
 * Finds the expenses that are excused as regular, among entries with one paper. The first payment of a series is never
 * excused. Outside the accounts of contracts, the second is not either, so that the auditor sees the repeat once.
 */
function listRegular(citingEntries: readonly Entry[], latestAt: Instant): Set<Entry> {
  const expenses = citingEntries.filter(({ comparedAs, kind }) => comparedAs === 'BILL' && kind === 'EXPENSE');
  const byAmount = groupBy(expenses, (entry) => [entry.partyId, entry.account, readAbsoluteMinor(entry)].join());
  return new Set(
    [...byAmount.values()].flatMap((equalExpenses) => {
      const series = inOrder(findSeries(equalExpenses, latestAt));
      const isUnderContract = equalExpenses.every((entry) => hasAccount(contractAccounts, entry));
      const unexcusedCount = isUnderContract ? 1 : 2;
      return series.slice(unexcusedCount);
    }),
  );
}

/** Whether the entry is one of several payments that cite a bill and together stay within its amount. */
function isInstalment(entry: Entry, earlier: Entry, bills: readonly Entry[], citingEntries: readonly Entry[]): boolean {
  if (bills.length === 0 || entry.comparedAs !== 'PAYMENT') return false;
  if (daysApart(entry, earlier) < instalmentGapDays) return false;
  const paymentsSoFar = citingEntries.filter(
    ({ comparedAs, sequence }) => comparedAs === 'PAYMENT' && sequence <= entry.sequence,
  );
  const total = sumMinor(paymentsSoFar.flatMap(({ amount }) => amount ?? []));
  const billsOfParty = bills.filter(({ partyId }) => partyId === entry.partyId);
  return total > 0 && billsOfParty.some(({ billed }) => total <= (billed?.minor ?? 0));
}

/**
 * Whether two entries seem to be the same row of a statement. A bank can charge the same fee twice in a day. Its list
 * then has two rows, which are entered together. Two accounts can have the same fee too, but not on one list.
 */
function isSameRow(entry: Entry, earlier: Entry, unseal: Unseal): boolean {
  if (readAbsoluteMinor(entry) !== readAbsoluteMinor(earlier)) return false;
  if (!isBankFeeOrTransfer(entry) || !isBankFeeOrTransfer(earlier)) return true;
  const isOfSameList = isFromList(entry, unseal) && entry.paper?.sha256 === earlier.paper?.sha256;
  const isOfSameAccount = entry.bankAccount === earlier.bankAccount;
  const areTwoRows = isOfSameAccount ? isOfSameList && daysBetween(earlier.at, entry.at) === 0 : !isOfSameList;
  if (areTwoRows) return false;
  return daysApart(entry, earlier) === 0 && unseal(entry.purpose) === unseal(earlier.purpose);
}

/** Decides which repeats are routine. It is given all compared entries, from which it learns the usual amounts. */
export class Routines {
  /** When the latest of the entries was entered. */
  private readonly latestAt: Instant;
  /** Returns the median amount and the number of an account's entries. */
  private readonly usualOf: (account: string) => { readonly minor: number; readonly count: number };

  constructor(
    entries: readonly Entry[],
    private readonly unseal: Unseal,
  ) {
    const byAccount = groupBy(entries, ({ account = '' }) => account);
    this.latestAt = entries.reduce((last, { at }) => latest(last, at), '' as Instant);
    this.usualOf = memoize((account: string) => {
      const amounts = (byAccount.get(account) ?? []).map(readAbsoluteMinor);
      return { minor: lowerMedian(amounts) ?? 0, count: amounts.length };
    });
  }

  /**
   * Returns the function that finds the routine of a repeat within one group of entries.
   * @param citingEntries the entries that cite one paper or reference, in the order of the log
   * @param bills the bills that cite it, of which the payments may be instalments
   */
  among(citingEntries: readonly Entry[], bills: readonly Entry[]): Excuse {
    const regularExpenses = listRegular(citingEntries, this.latestAt);
    const isStatement = citingEntries.some(isBankFeeOrTransfer);
    return (entry, earlier) => {
      if (isStatement && this.fitsStatement(entry, citingEntries)) return 'SAME_STATEMENT';
      if (regularExpenses.has(entry)) return 'SAME_CONTRACT';
      if (isInstalment(entry, earlier, bills, citingEntries)) return 'SAME_CONTRACT';
      return undefined;
    };
  }

  isUnusualFee(entry: Entry): boolean {
    return hasAccount(bankChargeAccounts, entry) && !this.isUsual(entry);
  }

  /** Whether the entry can be a further row of the bank statement that the earlier entries cite. */
  private fitsStatement(entry: Entry, citingEntries: readonly Entry[]): boolean {
    const [first = entry] = citingEntries;
    const isAfterStatement = daysBetween(first.at, entry.datedAt) > statementDays;
    if (isAfterStatement || !entry.isOnStatement || !this.isUsual(entry)) return false;
    const earlierEntries = citingEntries.filter(({ sequence }) => sequence < entry.sequence);
    return earlierEntries.every((earlier) => earlier.isOnStatement && !isSameRow(entry, earlier, this.unseal));
  }

  /** Whether the amount is not far above the median of its account. A transfer of any amount is usual. */
  private isUsual(entry: Entry): boolean {
    if (!entry.account) return false;
    if (isMoneyAccount(entry.account)) return true;
    const { minor: medianMinor, count } = this.usualOf(entry.account);
    const entryMinor = readAbsoluteMinor(entry);
    if (hasAccount(bankChargeAccounts, entry)) return entryMinor <= mostTimesUsual.ofBank * medianMinor;
    const isMedianReliable = count > 2 || hasAccount(contractAccounts, entry);
    return isMedianReliable && entryMinor <= mostTimesUsual.other * medianMinor;
  }
}
