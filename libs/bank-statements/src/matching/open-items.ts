// Finds the open items that a row of a bank's list may pay. An open item is an amount that a member or a supplier (a
// "party") still owes or is owed.
import { sumBy } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { OpenItem } from './known-data';
import type { BankRow, Direction } from '../list';

type Paid = Pick<BankRow, 'amount' | 'direction'>;

/** The most items that one payment can name. */
const mostItemsInPayment = 50;

/** The most items whose combinations are tried. With more items, some combination fits almost any amount. */
const mostItemsCombined = 6;

/** Sums of floating-point numbers are not exact. Amounts that differ by less than this count as equal. */
const roundingTolerance = 0.0005;

/** Lists all subsets of the items, including the empty one. */
export function listCombinations<Item>(items: readonly Item[]): Item[][] {
  const combinations: Item[][] = [[]];
  for (const item of items) {
    const withItem = combinations.map((combination) => [...combination, item]);
    combinations.push(...withItem);
  }
  return combinations;
}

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

  /** Whether the payment settles all of these items together. There have to be at least two. */
  allAddUpTo(payment: Paid, items: readonly OpenItem[]): boolean {
    if (items.length < 2 || items.length > mostItemsInPayment) return false;
    return this.isSumOf(payment, items);
  }

  /**
   * Finds two or more of these items whose open amounts add up to the payment. If all items do, it returns them all.
   * Otherwise it returns the only combination that fits, or undefined if none or several fit.
   */
  addingUpTo(payment: Paid, items: readonly OpenItem[]): readonly OpenItem[] | undefined {
    if (this.allAddUpTo(payment, items)) return items;
    if (items.length > mostItemsCombined) return undefined;
    const fittingCombinations = listCombinations(items).filter((combination) => this.isSumOf(payment, combination));
    if (fittingCombinations.length !== 1) return undefined;
    return fittingCombinations.find((combination) => combination.length >= 2);
  }

  /** Finds the only one of these items that has the payment's amount, or else several that add up to it. */
  fitting(payment: Paid, items: readonly OpenItem[]): readonly OpenItem[] | undefined {
    const equalItems = items.filter(({ id }) => this.leftOf(id) === Number(payment.amount));
    return equalItems.length === 1 ? equalItems : this.addingUpTo(payment, items);
  }

  private isSumOf({ amount }: Paid, items: readonly OpenItem[]): boolean {
    const openTotal = sumBy(items, ({ id }) => this.leftOf(id));
    return Math.abs(openTotal - Number(amount)) < roundingTolerance;
  }

  /** The amount of an item that is still open. */
  leftOf(id: string): number {
    return this.openAmounts.get(id) ?? 0;
  }

  /**
   * Subtracts a payment from the bills of one debt, and returns those that it pays. It pays none if it exceeds the debt,
   * and only the named bill if it is exactly that bill's amount.
   */
  takeFromDebt(payment: Paid, bills: readonly OpenItem[], namedId: string): OpenItem[] {
    const amount = Number(payment.amount);
    if (amount > sumBy(bills, ({ id }) => this.leftOf(id)) + roundingTolerance) return [];
    return this.takeInOrder(
      payment,
      amount === this.leftOf(namedId) ? bills.filter(({ id }) => id === namedId) : bills,
    );
  }

  /** Subtracts a payment from the bills in their order, and returns those that it reaches. */
  takeInOrder({ amount }: Paid, bills: readonly OpenItem[]): OpenItem[] {
    let rest = Number(amount);
    const paidBills: OpenItem[] = [];
    for (const bill of bills) {
      if (rest < roundingTolerance) break;
      const part = Math.min(rest, this.leftOf(bill.id));
      this.take(bill.id, `${part}`);
      paidBills.push(bill);
      rest -= part;
    }
    return paidBills;
  }

  /** Subtracts a payment from the open amount of an item. */
  take(id: string, amount: string): void {
    // The result is rounded, since floating-point subtraction is not exact.
    this.openAmounts.set(id, Number((this.leftOf(id) - Number(amount)).toFixed(6)));
  }
}
