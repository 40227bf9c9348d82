// On each accounting day, the loss on some bills is the smaller of what is written off by then and what is unpaid by
// then. This file calculates that from the dates of the items, whatever the order in which they were entered.
import { groupBy, sumBy, uniq } from 'es-toolkit';
import { latest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId, type Item, type Match, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { allItems, requireItemDate, type LossChange } from '../state/items';
import { isLossItem } from '../state/losses';

export const sumUntil = (changes: readonly LossChange[], date: Instant): number =>
  sumMinor(changes.filter(({ at }) => at <= date));

const isSameMatch = (first: Match, second: Match): boolean =>
  first.debit === second.debit && first.credit === second.credit && first.by === second.by;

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
      const credit = getOrThrow(items, match.debit === itemId ? match.credit : match.debit);
      if (isLossItem(credit)) return [];
      const findStart = (posting: Item) => latest(requireItemDate(posting), requireItemDate(credit));
      const changes = changingItems.flatMap((item) =>
        item.changed
          .filter((change) => isSameMatch(change, match))
          .map(({ minor }) => ({ at: findStart(item), minor: -minor })),
      );
      return [{ at: findStart(items.get(match.by) ?? credit), minor: -match.minor - sumMinor(changes) }, ...changes];
    });
  }
}
