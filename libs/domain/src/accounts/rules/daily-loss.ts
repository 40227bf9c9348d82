// On each accounting day, the loss on some bills is the smaller of what is written off by then and what is unpaid by
// then. This file calculates that from the dates of the items, whatever the order in which they were entered.
//
// Example: a bill of 100 is written off on 10 January, and 40 are paid on 5 February. The loss is 0 until 9 January,
// 100 from then on, and 60 from 5 February. A "match" says how much of a bill a credit settles, and `by` names the
// posting that made it. An item's `changed` lists what its posting did to earlier matches.
import { groupBy, sumBy, uniq } from 'es-toolkit';
import { latest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId, type Item, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { allItems, requireItemDate, type LossChange } from '../state/items';
import { isLossItem } from '../state/losses';
import { isSameMatch } from './draft';

export const sumUntil = (changes: readonly LossChange[], date: Instant): number =>
  sumMinor(changes.filter(({ at }) => at <= date));

export class DailyLoss {
  /** The days on which it can change. */
  readonly dates: readonly Instant[];
  private readonly writtenOff: readonly LossChange[];
  private readonly unpaidByBill: readonly (readonly LossChange[])[];

  constructor(
    private readonly account: OpenAccount,
    bills: readonly Item[],
    writeOffs: readonly Item[],
  ) {
    const { items } = account;
    const withReversals = groupBy(allItems(items), ({ itemId }) => findOriginalItemId(items, itemId));
    const listAmounts = ({ itemId, minor: originalMinor }: Item): LossChange[] =>
      (withReversals[itemId] ?? []).map((item) => ({
        at: requireItemDate(item),
        minor: Math.sign(originalMinor) * item.minor,
      }));
    this.writtenOff = writeOffs.flatMap(listAmounts);
    this.unpaidByBill = bills.map((bill) => [...listAmounts(bill), ...this.listSettlements(bill)]);
    this.dates = uniq([...this.writtenOff, ...this.unpaidByBill.flat()].map(({ at }) => at));
  }

  on(date: Instant): number {
    const unpaid = sumBy(this.unpaidByBill, (changes) => Math.max(0, sumUntil(changes, date)));
    return Math.max(0, Math.min(sumUntil(this.writtenOff, date), unpaid));
  }

  /**
   * What payments and other credits took off a bill, and gave back. Each change counts from the day of the posting that
   * made it, but never before the credit's own day.
   */
  private listSettlements({ itemId }: Item): LossChange[] {
    const { items } = this.account;
    const changingItems = allItems(items).filter(({ changed }) => changed.length > 0);
    return getMatches(this.account, itemId).flatMap((match) => {
      // The written-off item is the match's credit if the book owes it, as with a supplier's invoice.
      const credit = getOrThrow(items, match.debit === itemId ? match.credit : match.debit);
      if (isLossItem(credit)) return [];
      const findStart = (posting: Item) => latest(requireItemDate(posting), requireItemDate(credit));
      const changes = changingItems.flatMap((item) =>
        item.changed
          .filter((change) => isSameMatch(change, match))
          .map(({ minor }) => ({ at: findStart(item), minor: -minor })),
      );
      // A match that has 30 now and was lowered by 10 began with 40. It took 40 off the bill, and later gave 10 back.
      const firstAmount = match.minor + sumMinor(changes);
      return [{ at: findStart(items.get(match.by) ?? credit), minor: -firstAmount }, ...changes];
    });
  }
}
