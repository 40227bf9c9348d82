// Reads from a diary when a member's time to pay ran out, and what the member was shown as open until then.
import { groupBy, sumBy, uniq } from 'es-toolkit';
import { calendarLater } from '@jointly/domain';
import { later, type Instant } from '@jointly/kernel';
import { findDueDate, findLastMoment } from '../../deeds/due-days';
import type { Diary, Item, Page } from './diary';

const daysAfterReopening = 7;

export interface Deadline {
  /** The last moment that is in time. */
  readonly at: Instant;
  /** It is about the bills whose due day had ended by this moment. */
  readonly dueBy: Instant;
  readonly shown: number;
}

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

  findPage(at: Instant): Page {
    return this.diary.findLast(({ from }) => from <= at)!;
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

  /** Lists when an amount appeared whose due day was over, and how long the member has to pay it. */
  listReopenings() {
    return this.diary.flatMap((page, index) => {
      const dueBy = later(page.from, -1);
      const minor = this.sumOpen(page, dueBy) - (index > 0 ? this.sumOpen(this.diary[index - 1]!, dueBy) : 0);
      if (minor <= 0) return [];
      const lastDay = calendarLater(later(page.from, 1), { days: daysAfterReopening }, this.timeZone);
      return { dueBy, minor, at: findLastMoment(lastDay, this.timeZone) };
    });
  }

  /** Lists the deadlines that passed while something was shown as open. */
  listMissedDeadlines(): Deadline[] {
    const ofReopenings = this.listReopenings().map(({ at, dueBy }) => {
      const pages = this.diary.filter(({ from }) => from > dueBy && from <= at);
      return { at, dueBy, shown: Math.min(...pages.map((page) => this.sumOpen(page, dueBy))) };
    });
    const deadlines = [...this.diary.flatMap((page) => this.listDueDays(page)), ...ofReopenings];
    return deadlines.filter(({ at, shown }) => at < this.today.to && shown > 0);
  }

  private listDueDays(page: Page): Deadline[] {
    const bills = this.listBills(page).filter(({ endsAt }) => page.from <= endsAt && endsAt <= page.to);
    return uniq(bills.map(({ endsAt }) => endsAt)).map((at) => ({
      at,
      dueBy: at,
      shown: sumBy(bills, ({ bill, endsAt }) => (endsAt === at ? bill.open : 0)),
    }));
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
