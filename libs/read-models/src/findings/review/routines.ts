// Tells which uses of one paper or reference are routine.
import { groupBy, latest, sumMinor, type Instant } from '@jointly/kernel';
import { memoize } from 'es-toolkit';
import { daysBetween, inOrder } from '../rules/rule';
import type { Entry, Unseal } from './documents';
import type { Routine } from './mark-documents';
import { findSeries, lowerMedian } from './series';

/** These are usually paid under a contract. In other categories, the second use of a paper is marked, and no later one. */
const ofContracts = /^expense:(rent|staff|interest|bank_fees)$/;
const ofBank = /^expense:(interest|bank_fees)$/;
const ofMoney = /^(bank|cash|mobile)$/;

/** A statement proves an expense up to so many times the usual one of its category. */
const aboveUsual = { ofBank: 20, other: 1.5 };

/** A month's statement shows nothing that is dated later than this after its first use was entered. */
const statementDays = 31;

/** Equal instalments that are closer together look like one payment that was entered twice. */
const instalmentGapDays = 5;

/** Gives the routine of an entry that has the paper or the reference of an earlier one. */
export type Excuse = (entry: Entry, earlier: Entry) => Routine | undefined;

const minorOf = ({ amount }: Entry): number => Math.abs(amount?.minor ?? 0);
const isIn = (accounts: RegExp, { account = '' }: Entry): boolean => accounts.test(account);
const daysApart = (one: Entry, other: Entry): number => Math.abs(daysBetween(one.datedAt, other.datedAt));

export const isFromList = ({ paper }: Entry, unseal: Unseal) => unseal(paper?.uri)?.startsWith('evidence-list:');

/** The regular expenses among entries with one paper. The first of each amount is none, so a new amount is marked. */
function listRegular(alike: readonly Entry[], latestAt: Instant): Set<Entry> {
  const expenses = alike.filter(({ comparedAs, kind }) => comparedAs === 'BILL' && kind === 'EXPENSE');
  const byAmount = groupBy(expenses, (entry) => [entry.partyId, entry.account, minorOf(entry)].join());
  return new Set(
    [...byAmount.values()].flatMap((same) => {
      const series = inOrder(findSeries(same, latestAt));
      return series.slice(same.every((entry) => isIn(ofContracts, entry)) ? 1 : 2);
    }),
  );
}

/** Payments of one bill that cite it, and together stay within it. */
function isInstalment(entry: Entry, earlier: Entry, bills: readonly Entry[], alike: readonly Entry[]): boolean {
  if (bills.length === 0 || entry.comparedAs !== 'PAYMENT' || daysApart(entry, earlier) < instalmentGapDays)
    return false;
  const paid = alike.filter((one) => one.comparedAs === 'PAYMENT' && one.sequence <= entry.sequence);
  const total = sumMinor(paid.flatMap(({ amount }) => amount ?? []));
  return bills.some(({ partyId, billed }) => partyId === entry.partyId && total > 0 && total <= (billed?.minor ?? 0));
}

/** A bank can charge the same fee twice in a day. Its list then has two rows, which are entered together. */
function isSameRow(entry: Entry, other: Entry, unseal: Unseal): boolean {
  if (minorOf(entry) !== minorOf(other)) return false;
  if (![entry, other].every((one) => isIn(ofBank, one) || isIn(ofMoney, one))) return true;
  const areTwoRows =
    isFromList(entry, unseal) && entry.paper?.sha256 === other.paper?.sha256 && daysBetween(other.at, entry.at) === 0;
  return !areTwoRows && daysApart(entry, other) === 0 && unseal(entry.purpose) === unseal(other.purpose);
}

/** Knows all entries of an association, and so what is usual in it. */
export class Routines {
  private readonly latestAt: Instant;
  private readonly usualOf: (account: string) => { readonly minor: number; readonly count: number };

  constructor(
    all: readonly Entry[],
    private readonly unseal: Unseal,
  ) {
    const byAccount = groupBy(all, ({ account = '' }) => account);
    this.latestAt = all.reduce((last, { at }) => latest(last, at), '' as Instant);
    this.usualOf = memoize((account: string) => {
      const amounts = (byAccount.get(account) ?? []).map(minorOf);
      return { minor: lowerMedian(amounts) ?? 0, count: amounts.length };
    });
  }

  /** @param alike the entries with one paper or reference, in the order of the log */
  among(alike: readonly Entry[], bills: readonly Entry[]): Excuse {
    const regular = listRegular(alike, this.latestAt);
    const isStatement = alike.some((entry) => isIn(ofBank, entry) || isIn(ofMoney, entry));
    return (entry, earlier) => {
      if (isStatement && this.fitsStatement(entry, alike)) return 'SAME_STATEMENT';
      return regular.has(entry) || isInstalment(entry, earlier, bills, alike) ? 'SAME_CONTRACT' : undefined;
    };
  }

  private fitsStatement(entry: Entry, alike: readonly Entry[]): boolean {
    const [first = entry] = alike;
    if (daysBetween(first.at, entry.datedAt) > statementDays || !entry.isOnStatement || !this.isUsual(entry))
      return false;
    const before = alike.filter(({ sequence }) => sequence < entry.sequence);
    return before.every((other) => other.isOnStatement && !isSameRow(entry, other, this.unseal));
  }

  private isUsual(entry: Entry): boolean {
    if (!entry.account) return false;
    if (isIn(ofMoney, entry)) return true;
    const { minor, count } = this.usualOf(entry.account);
    if (isIn(ofBank, entry)) return minorOf(entry) <= aboveUsual.ofBank * minor;
    return (count > 2 || isIn(ofContracts, entry)) && minorOf(entry) <= aboveUsual.other * minor;
  }
}
