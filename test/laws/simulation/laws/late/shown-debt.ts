// Reads from a diary when a member's time to pay ran out, and what the member was shown as open until then.
import { groupBy, once, sumBy, uniq } from 'es-toolkit';
import type { MemberRecord } from '@jointly/indicators';
import { daysAfter, later, sumMinor, type Instant } from '@jointly/kernel';
import { findDueDate, findLastMoment, listCredits } from '../../deeds/due-days';
import type { Diary, Item, Page } from './diary';

/** The end of the seventh day after a moment. It counts to noon, since the clocks may change. */
const findEndOfWeek = (at: Instant, timeZone: string): Instant =>
  findLastMoment(daysAfter(findLastMoment(later(at, 1), timeZone), 6.5), timeZone);

export interface Deadline {
  /** The last moment that is in time. */
  readonly at: Instant;
  /** It is about the bills whose due day had ended by this moment. */
  readonly dueBy: Instant;
  readonly shown: number;
}

/** Unlike a loan, a payout is due only once its credit is taken back. */
const isPayout = ({ kind, itemId, dues }: Item) => kind === 'PAYMENT' && dues.every(({ by }) => by !== itemId);

/** A first bill with all that replace or raise it. Amounts are in minor units. */
export class ShownDebt {
  readonly today: Page;

  constructor(
    readonly diary: Diary,
    readonly bills: readonly Item[],
    readonly timeZone: string,
  ) {
    this.today = diary.at(-1)!;
  }

  findEntry({ entries }: MemberRecord) {
    return entries.find(({ lineId }) => this.bills.some(({ itemId }) => itemId === lineId));
  }

  /** Finds the bill that first asked for the amount of this one. */
  findOriginal({ itemId }: Pick<Item, 'itemId'>): Item {
    const bill = this.today.account.items.get(itemId)!;
    return bill.continues ? this.findOriginal({ itemId: bill.continues.billId }) : bill;
  }

  /** Lists the wrong entries that were reversed together with the entry of a credit. */
  listReplacedIds({ itemId, countsFrom }: Item): string[] {
    const isEnteredTogether = (item: Item) =>
      item.itemId === `${itemId}_0` || (countsFrom !== undefined && item.countsFrom === countsFrom);
    return [...this.today.account.items.values()].filter(isEnteredTogether).flatMap(({ undoes }) => undoes ?? []);
  }

  findPage(at: Instant): Page {
    return this.diary.findLast(({ from }) => from <= at) ?? this.diary[0]!;
  }

  /** Lists the bills as they were on a page, each with the end of its due day. */
  listBills({ account }: Page) {
    return this.bills.flatMap(({ itemId }) => {
      const bill = account.items.get(itemId);
      const dueAt = bill && findDueDate(account, bill);
      return dueAt ? { bill, endsAt: findLastMoment(dueAt, this.timeZone) } : [];
    });
  }

  listDueBy(page: Page, at: Instant): Item[] {
    return this.listBills(page).flatMap(({ bill, endsAt }) => (endsAt <= at ? bill : []));
  }

  /** Lists when an amount appeared after its due day, or again in the week before. The member gets a week for it. */
  readonly listReopenings = once(() =>
    this.diary.flatMap((page, index) => {
      const before = this.diary[index - 1];
      const isNew = !before || this.listBills(before).length === 0;
      const first = this.bills[0]!;
      const hasNotice = !isPayout(first) && this.listDueBy(page, page.from).length === 0;
      if (isNew && (first.against === 'opening' || hasNotice)) return [];
      const at = findEndOfWeek(page.from, this.timeZone);
      const dueBy = later(at, -1);
      const minor =
        this.sumOpen(page, dueBy) + this.sumNewPayments(page, dueBy) - (before ? this.sumOpen(before, dueBy) : 0);
      return minor > 0 ? { dueBy, minor, at: this.allowForClosures(page.from, at) } : [];
    }),
  );

  /** A week that a closure interrupts begins again at the reopening. */
  private allowForClosures(start: Instant, end: Instant): Instant {
    for (const { closedAt, reopenedAt } of this.today.closures)
      if (start <= closedAt && closedAt <= end) end = findEndOfWeek(reopenedAt, this.timeZone);
    return end;
  }

  /** What was reopened so recently that the member still has time. */
  sumJustReopened(): number {
    return sumMinor(this.listReopenings().filter(({ at }) => at >= this.today.to));
  }

  /** Lists the deadlines that passed while something was shown as open. */
  listMissedDeadlines(): Deadline[] {
    const ofReopenings = this.listReopenings().map(({ at, dueBy }) => ({ at, dueBy }));
    const ofDueDays = this.diary.flatMap((page) => this.listDueDays(page)).map((at) => ({ at, dueBy: at }));
    const deadlines = [...ofDueDays, ...ofReopenings]
      .filter(({ at }) => at < this.today.to)
      .map((deadline) => ({ ...deadline, shown: this.sumShownForAWeek(deadline) }));
    return [...deadlines, ...this.listOldDebts()].filter(({ shown }) => shown > 0);
  }

  /** Whether the member had missed an earlier deadline for all that it was shown in the week up to this one. */
  wasAllOverdueBefore(at: Instant): boolean {
    const page = this.diary.findLast(({ from }) => findEndOfWeek(from, this.timeZone) <= at)!;
    const amount = this.sumOpen(page, at) + this.sumNewPayments(page, at);
    return this.listMissedDeadlines().some((earlier) => earlier.at < page.from && earlier.shown >= amount);
  }

  private sumShownForAWeek({ at, dueBy }: Omit<Deadline, 'shown'>): number {
    if (this.wasSettledWithLaterDate({ at, dueBy })) return 0;
    const pages = this.diary.filter((page) => page.from <= at && this.listDueBy(page, dueBy).length > 0);
    const weekBefore = pages.findLast(({ from }) => findEndOfWeek(from, this.timeZone) <= at);
    // A bill with less than a week to pay must be shown for all of its first day.
    const isOnFirstDay = ({ from }: Page) => from <= findLastMoment(later(pages[0]!.from, 1), this.timeZone);
    const starts = weekBefore ? [weekBefore] : pages.filter(isOnFirstDay);
    return Math.min(...starts.map((start) => this.sumShownOn(pages.slice(pages.indexOf(start)), { at, dueBy })));
  }

  /** Whether the bills are payouts or looked settled a week before, and only got this due day from a reversal since. */
  private wasSettledWithLaterDate({ at, dueBy }: Omit<Deadline, 'shown'>): boolean {
    const weekBefore = this.diary.findLast(({ from }) => findEndOfWeek(from, this.timeZone) <= at);
    if (weekBefore && this.listDueBy(weekBefore, dueBy).length > 0) return false;
    return this.listDueBy(this.findPage(at), dueBy).every(
      (bill) => isPayout(bill) || weekBefore?.account.items.get(bill.itemId)?.open === 0,
    );
  }

  private sumShownOn(lastWeek: readonly Page[], { at, dueBy }: Omit<Deadline, 'shown'>): number {
    const weekBefore = lastWeek[0]!;
    const paid = Math.max(
      this.sumPaidInLastWeek(weekBefore, { at, dueBy }),
      ...lastWeek.map((page) => this.sumPaidBeforeLowering(weekBefore, page, dueBy)),
    );
    // What looked settled when its due day ended gets a week from its next reopening.
    const onDueDay = lastWeek.findLast((page) => this.listDueDays(page).some((endsAt) => endsAt <= dueBy));
    const stillOpen = [onDueDay ?? weekBefore, this.findPage(at)].map((page) => this.sumOpen(page, dueBy));
    return Math.min(this.sumOpen(weekBefore, dueBy) - paid, ...stillOpen);
  }

  /** A member first pays what it has seen for a week, also if more was reopened before its payment. */
  private sumPaidInLastWeek(start: Page, { at, dueBy }: Omit<Deadline, 'shown'>): number {
    const end = this.findPage(at);
    return sumBy(this.listDueBy(end, dueBy), (bill) => {
      const credits = listCredits(end.account, bill).filter((entry) => findEndOfWeek(entry.at, this.timeZone) > at);
      return Math.min(start.account.items.get(bill.itemId)?.open ?? 0, this.sumNewCredits(credits, start, end));
    });
  }

  /** What the member really paid between two pages, if the next change lowered or reopened the debt. */
  private sumPaidBeforeLowering(start: Page, end: Page, dueBy: Instant): number {
    const next = this.diary[this.diary.indexOf(end) + 1] ?? end;
    const sumBilled = (page: Page) => sumBy(this.listDueBy(page, dueBy), ({ left }) => left);
    const isReopened = this.sumOpen(next, dueBy) > this.sumOpen(end, dueBy);
    if (sumBilled(next) >= sumBilled(end) && !isReopened) return 0;
    // What pays a reopened bill leaves a bill with another due date as open as it was.
    const billsByDate = groupBy(this.listDueBy(end, dueBy), (bill) => findDueDate(end.account, bill)!);
    return sumBy(Object.values(billsByDate), (bills) => {
      const credits = bills.flatMap((bill) => listCredits(end.account, bill));
      const shown = sumBy(bills, ({ itemId }) => start.account.items.get(itemId)?.open ?? 0);
      return Math.min(shown, this.sumNewCredits(credits, start, end));
    });
  }

  /** A replacement is new only as far as it settles more than the wrong entry did. */
  private sumNewCredits(credits: ReturnType<typeof listCredits>, start: Page, end: Page): number {
    const isNew = ({ itemId, kind }: Item) => kind !== 'WRITE_OFF' && !start.account.items.has(itemId);
    const newCredits = credits.filter(({ credit }) => isNew(credit));
    return sumBy(Object.entries(groupBy(newCredits, ({ credit }) => credit.itemId)), ([creditId, entries]) => {
      const replaced = sumBy(this.listReplacedIds(entries[0]!.credit), (id) => this.sumSettledBy(id, start));
      return Math.max(0, Math.min(sumMinor(entries), this.sumReallyPaid(creditId, end)) - replaced);
    });
  }

  private sumSettledBy(creditId: string, page: Page): number {
    const credits = this.listBills(page).flatMap(({ bill }) => listCredits(page.account, bill));
    return sumMinor(credits.filter(({ credit }) => credit.itemId === creditId));
  }

  /** What a credit still settles of the debt, or got back from a lowered bill. The rest of it only hid the debt. */
  private sumReallyPaid(creditId: string, since: Page): number {
    if (this.today.account.items.get(creditId)!.left === 0) return 0;
    const states = this.diary.slice(this.diary.indexOf(since)).map((page) => ({
      settled: this.sumSettledBy(creditId, page),
      billed: sumBy(this.listBills(page), ({ bill }) => bill.left),
    }));
    const givenBack = sumBy(states.slice(1), ({ settled, billed }, nth) =>
      Math.max(0, Math.min(states[nth]!.settled - settled, states[nth]!.billed - billed)),
    );
    return states.at(-1)!.settled + givenBack;
  }

  /** The member knew an opening balance from the earlier books, so it can be overdue from the start. */
  private listOldDebts(): Deadline[] {
    const page = this.diary.find((candidate) => this.listBills(candidate).length > 0);
    if (!page || this.bills[0]!.against !== 'opening') return [];
    const bills = this.listBills(page).filter(({ endsAt }) => endsAt < page.from);
    return bills.map(({ bill, endsAt }) => ({ at: endsAt, dueBy: endsAt, shown: bill.minor }));
  }

  private listDueDays(page: Page): Instant[] {
    return uniq(this.listBills(page).map(({ endsAt }) => endsAt)).filter((at) => page.from <= at && at <= page.to);
  }

  private sumNewPayments(page: Page, dueBy: Instant): number {
    const credits = this.listDueBy(page, dueBy).flatMap((bill) => listCredits(page.account, bill));
    return sumMinor(credits.filter(({ credit }) => credit.postedAt === page.from));
  }

  private sumOpen(page: Page, dueBy: Instant): number {
    return sumBy(this.listDueBy(page, dueBy), ({ open }) => open);
  }
}

export function listShownDebts(diary: Diary, timeZone: string): ShownDebt[] {
  const bills = [...diary.at(-1)!.account.items.values()].filter(({ minor, dues }) => minor > 0 && dues.length > 0);
  const debts = Object.values(groupBy(bills, ({ debtId, itemId }) => debtId ?? itemId));
  return debts.map((billsOfDebt) => new ShownDebt(diary, billsOfDebt, timeZone));
}
