// Computes the figures of a record for a lender from the member's account alone, so that an audit can repeat it.
import { days, Decimal, formatMoney, later, latest, money, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isPrepayment } from '../rules/waiver';
import { matchesOf } from '../state/balances';
import { paymentOfDifference } from '../state/differences';
import { allItems } from '../state/items';
import { dueOf, type AccountState, type Item, type OpenAccount } from '../state/account';
import type { PaymentFigures, RecordedBill } from './schema';

/** A part of a bill, with the item that settled it. The open part has none. */
interface Part {
  readonly minor: number;
  readonly by?: Item;
  /** When it was paid or set off. Absent if it is open or was written off. */
  readonly settledAt?: Instant;
}

interface Bill {
  readonly item: Item;
  readonly dueAt: Instant;
  readonly parts: readonly Part[];
}

const sum = (parts: readonly { readonly minor: number }[]): number => parts.reduce((all, { minor }) => all + minor, 0);
const unpaidOf = ({ parts }: Bill): number => sum(parts.filter(({ settledAt }) => !settledAt));
const daysFrom = (dueAt: Instant, at: Instant): number =>
  Math.max(0, Math.ceil((Date.parse(at) - Date.parse(dueAt)) / days(1)));

/** A small difference that was let go counts as a part of its payment. */
function partsOf(account: OpenAccount, { itemId, open }: Item): Part[] {
  const matches = matchesOf(account, itemId).filter(({ minor }) => minor > 0);
  const settled = matches.map(({ credit, minor }): Part => {
    const by = getOrThrow(account.items, paymentOfDifference(credit) ?? credit);
    return { minor, by, ...(by.kind !== 'WRITE_OFF' && { settledAt: by.paidAt ?? by.datedAt! }) };
  });
  return open > 0 ? [...settled, { minor: open }] : settled;
}

function billsIn(account: AccountState, startsAt: Instant): Bill[] {
  if (account.status === 'ABSENT') return [];
  const all = allItems(account.items).flatMap((item) => {
    const dueAt = item.minor > 0 && item.left > 0 && !item.undoes ? dueOf(account.items, item) : undefined;
    return dueAt ? { item, dueAt, parts: partsOf(account, item) } : [];
  });
  const listed = all.filter((bill) => latest(bill.item.datedAt!, bill.dueAt) >= startsAt || unpaidOf(bill) > 0);
  return listed.sort((one, other) => Date.parse(one.dueAt) - Date.parse(other.dueAt));
}

function rowOf(bill: Bill, now: Instant, text: (minor: number) => string): RecordedBill {
  const { item, dueAt, parts } = bill;
  const payments = parts.flatMap(({ minor, by }) =>
    by?.paidAt
      ? { amount: text(minor), paidAt: by.paidAt, recordedAt: by.postedAt!, hasEvidence: by.hasEvidence === true }
      : [],
  );
  return {
    billedAt: item.datedAt!,
    dueAt,
    amount: text(item.left),
    unpaid: text(unpaidOf(bill)),
    payments,
    daysPastDue: Math.max(0, ...parts.map(({ settledAt }) => daysFrom(dueAt, settledAt ?? now))),
    isPrepaid:
      isPrepayment(item.itemId) || parts.every(({ by }) => by?.paidAt !== undefined && by.paidAt < item.datedAt!),
    isWrittenOff: parts.some(({ by }) => by?.kind === 'WRITE_OFF'),
    isPaidByOthers: parts.some(({ by }) => Boolean(by?.payer ?? by?.guaranteed)),
    isDisputed: item.disputed !== undefined || (item.decidedBy?.length ?? 0) > 0,
    isExcused: item.excused === true,
  };
}

/** What was paid ahead never counts as owed. */
function highestBalanceOf(bills: readonly Bill[]): number {
  const changes = bills.flatMap(({ item: { datedAt }, parts }) =>
    parts.flatMap(({ minor, settledAt }) => {
      const billed = { at: datedAt!, minor };
      if (!settledAt) return billed;
      return settledAt > datedAt! ? [billed, { at: settledAt, minor: -minor }] : [];
    }),
  );
  changes.sort((one, other) => Date.parse(one.at) - Date.parse(other.at) || one.minor - other.minor);
  let balance = 0;
  return changes.reduce((highest, { minor }) => Math.max(highest, (balance += minor)), 0);
}

function daysLateOf(bills: readonly Bill[], now: Instant): string {
  const known = bills.flatMap(({ dueAt, parts }) =>
    parts.flatMap(({ minor, settledAt }) =>
      settledAt || dueAt < now ? { minor, late: daysFrom(dueAt, settledAt ?? now) } : [],
    ),
  );
  const weighted = known.reduce((all, { minor, late }) => all.plus(new Decimal(minor).times(late)), new Decimal(0));
  return weighted.div(sum(known) || 1).toFixed(1);
}

export type AccountFigures = Omit<PaymentFigures, 'reliability' | 'formulaVersion'>;

export function accountFiguresOf(account: AccountState, currency: string, now: Instant): AccountFigures {
  const startsAt = later(now, -days(731));
  const bills = billsIn(account, startsAt);
  const text = (minor: number): string => formatMoney(money(minor, currency));
  const openFor = (least: number, most: number): string => {
    const within = bills.filter(({ dueAt }) => daysFrom(dueAt, now) >= least && daysFrom(dueAt, now) <= most);
    return text(within.reduce((all, { item }) => all + item.open, 0));
  };
  return {
    currency,
    startsAt,
    issuedAt: now,
    bills: bills.map((bill) => rowOf(bill, now, text)),
    billed: text(bills.reduce((all, { item }) => all + item.left, 0)),
    highestBalance: text(highestBalanceOf(bills)),
    owed: openFor(0, Infinity),
    arrearsTo30: openFor(1, 30),
    arrearsTo60: openFor(31, 60),
    arrearsTo90: openFor(61, 90),
    arrearsOver90: openFor(91, Infinity),
    daysLate: daysLateOf(bills, now),
  };
}
