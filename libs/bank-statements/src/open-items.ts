// Finds open items for the rows of a bank's list.
import { groupBy } from '@jointly/kernel';
import type { OpenItem } from './known-data';
import type { BankRow, Direction } from './list';

type Paid = Pick<BankRow, 'amount' | 'direction'>;

/** The open items, without the amounts that earlier rows of the list pay. */
export class OpenItems {
  private readonly left: Map<string, number>;
  private readonly byAmount: ReadonlyMap<string, readonly OpenItem[]>;
  private readonly byParty: ReadonlyMap<string, readonly OpenItem[]>;

  constructor(items: readonly OpenItem[]) {
    this.left = new Map(items.map(({ id, open }) => [id, Number(open)]));
    this.byAmount = groupBy(items, ({ open, direction }) => `${Number(open)} ${direction}`);
    this.byParty = groupBy(items, ({ partyId }) => partyId);
  }

  /** The items whose whole open amount this payment settles. */
  settledBy({ amount, direction }: Paid): readonly OpenItem[] {
    const itemsOfAmount = this.byAmount.get(`${Number(amount)} ${direction}`) ?? [];
    // Earlier rows may have paid a part of them.
    return itemsOfAmount.filter(({ id }) => this.left.get(id) === Number(amount));
  }

  /** The items of these parties that are still open. */
  of(partyIds: readonly string[], direction: Direction): OpenItem[] {
    const theirs = partyIds.flatMap((id) => this.byParty.get(id) ?? []);
    return theirs.filter((item) => item.direction === direction && this.leftOf(item.id) > 0);
  }

  leftOf(id: string): number {
    return this.left.get(id) ?? 0;
  }

  /** Subtracts a payment from the open amount of an item. */
  take(id: string, amount: string): void {
    // Rounded, since binary fractions do not add up.
    this.left.set(id, Number((this.leftOf(id) - Number(amount)).toFixed(6)));
  }
}
