// Finds open items for the rows of a bank's list.
import { sumBy } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { OpenItem } from './known-data';
import type { BankRow, Direction } from '../list';

type Paid = Pick<BankRow, 'amount' | 'direction'>;

/** The most items that one payment can name. */
const mostItemsInPayment = 50;

/** The most items whose combinations are tried. With more items, some combination fits almost any amount. */
const mostItemsCombined = 6;

/** The open items, without the amounts that earlier rows of the list pay. */
export class OpenItems {
  private readonly openAmounts: Map<string, number>;
  private readonly byAmount: ReadonlyMap<string, readonly OpenItem[]>;
  private readonly byParty: ReadonlyMap<string, readonly OpenItem[]>;

  constructor(items: readonly OpenItem[]) {
    this.openAmounts = new Map(items.map(({ id, open }) => [id, Number(open)]));
    this.byAmount = groupBy(items, ({ open, direction }) => `${Number(open)} ${direction}`);
    this.byParty = groupBy(items, ({ partyId }) => partyId);
  }

  /** The items whose whole open amount this payment settles. */
  settledBy({ amount, direction }: Paid): readonly OpenItem[] {
    const itemsOfAmount = this.byAmount.get(`${Number(amount)} ${direction}`) ?? [];
    // Earlier rows may have paid a part of them.
    return itemsOfAmount.filter(({ id }) => this.openAmounts.get(id) === Number(amount));
  }

  /** The items of these parties that are still open. */
  of(partyIds: readonly string[], direction: Direction): OpenItem[] {
    const itemsOfParties = partyIds.flatMap((id) => this.byParty.get(id) ?? []);
    return itemsOfParties.filter((item) => item.direction === direction && this.leftOf(item.id) > 0);
  }

  /**
   * Finds two or more of these items whose open amounts add up to the payment. If all items do, it returns `items`
   * itself. Otherwise it returns the only combination that fits, or undefined if none or several fit.
   */
  addingUpTo({ amount }: Paid, items: readonly OpenItem[]): readonly OpenItem[] | undefined {
    const addsUp = (chosen: readonly OpenItem[]): boolean =>
      Math.abs(sumBy(chosen, ({ id }) => this.leftOf(id)) - Number(amount)) < 0.0005;
    if (items.length < 2 || items.length > mostItemsInPayment) return undefined;
    if (addsUp(items)) return items;
    if (items.length > mostItemsCombined) return undefined;
    // Each bit of a choice stands for one item.
    const choices = Array.from({ length: 2 ** items.length }, (_, bits) =>
      items.filter((_item, index) => bits & (2 ** index)),
    );
    const [firstFit, secondFit] = choices.filter(addsUp);
    return firstFit && firstFit.length > 1 && !secondFit ? firstFit : undefined;
  }

  /** The amount of an item that is still open. */
  leftOf(id: string): number {
    return this.openAmounts.get(id) ?? 0;
  }

  /** Subtracts a payment from the open amount of an item. */
  take(id: string, amount: string): void {
    // The result is rounded, since floating-point subtraction is not exact.
    this.openAmounts.set(id, Number((this.leftOf(id) - Number(amount)).toFixed(6)));
  }
}
