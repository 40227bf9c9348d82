// The treasurer's lists leave out what is disputed. A dispute about an increase must not hide the bill that it raised.
import { sumBy } from 'es-toolkit';
import { later } from '@jointly/kernel';
import { AccountQueries, accounts, agedDebts } from '@jointly/read-models';
import { withReadModels } from '../../figures';
import type { SimulatedWorld } from '../../simulated-world';
import { requireThat } from '../law';
import type { Diary, Item } from './diary';
import { listShownDebts, type ShownDebt } from './shown-debt';

/** Whether a bill was added to an earlier one that still stands, and was given more time. */
const raises = (increase: Item, bill: Item): boolean =>
  increase.nth > bill.nth && increase.dues[0]!.dueAt > bill.dues[0]!.dueAt && !increase.continues;

function sumUndisputed(debt: ShownDebt): number {
  const disputedBills = debt.bills.filter(({ disputed }) => disputed);
  const bills = debt.listDueBy(debt.today, later(debt.today.to, -1));
  const open = sumBy(bills, (bill) => (disputedBills.every((disputed) => raises(disputed, bill)) ? bill.open : 0));
  return Math.max(0, open - debt.sumJustReopened());
}

export async function checkOverdueOnAccounts(world: SimulatedWorld, diaries: readonly Diary[]): Promise<void> {
  const disputing = diaries.filter((diary) => diary.at(-1)!.account.items.some(({ disputed }) => Boolean(disputed)));
  if (disputing.length === 0) return;
  await withReadModels(world, [accounts], async (open) => {
    const queries = new AccountQueries(open(accounts));
    for (const diary of disputing) {
      const { party, book = null } = diary.at(-1)!.account.whose;
      const filter = { party: party.id, book, open: true, inFavourOf: 'ASSOCIATION' } as const;
      const { entries } = await queries.items({ first: 500 }, filter);
      // To a list, midnight itself is still the end of the day before.
      const ages = agedDebts(entries, await queries.dueClock(later(world.now, 1)));
      const overdue = sumBy(ages, ({ total, notDue }) => total.minor - notDue.minor);
      const undisputed = sumBy(listShownDebts(diary, world.timeZone), sumUndisputed);
      requireThat(
        overdue >= undisputed,
        `${party.id} has ${overdue} overdue, but ${undisputed} are past due and not disputed.`,
      );
    }
  });
}
