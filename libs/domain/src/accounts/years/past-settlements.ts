// A correction can change the dates from which items settle each other. For example, a bill of 17 December was paid with
// a payment dated 5 January, and that date is corrected to 28 December. On 31 December, neither is open any more.
// The rule: of items that are matched with each other, only their balance is open on any date.
import { sum, sumBy, uniq } from 'es-toolkit';
import { latest, sumMinor, type Instant } from '@jointly/kernel';

/** A change of an item's open amount, in minor units. Its changes up to a date add up to what was open then. */
export interface OpenChange {
  readonly minor: number;
  /** Its own accounting date, even if that is in a closed year. */
  readonly date: Instant;
}

interface LinkedItem {
  readonly itemId: string;
  /** Its amount: above zero for a debt of the party, and below zero for a credit. */
  readonly minor: number;
  readonly ownDate: Instant;
  readonly changes: readonly OpenChange[];
}

const sumOpenAt = ({ changes }: LinkedItem, at: Instant): number => sumMinor(changes.filter(({ date }) => date <= at));

/**
 * Calculates what was really open of each item at a date. If a bill of 100 and a payment of 60 both seem open, this
 * gives 40 and 0. A balance that the party owes goes to its debts, and any other to its credits: first as far as each
 * seemed open, and then up to its amount. Returns undefined if the items of that date are too small for the balance.
 */
function shareBalance(items: readonly LinkedItem[], at: Instant): number[] | undefined {
  const balance = sumBy(items, (item) => Math.sign(item.minor) * sumOpenAt(item, at));
  let rest = Math.abs(balance);
  function take({ minor, ownDate }: LinkedItem, most: number): number {
    const part = minor * balance > 0 && ownDate <= at ? Math.max(0, Math.min(rest, most)) : 0;
    rest -= part;
    return part;
  }
  const keptParts = items.map((item) => ({ item, kept: take(item, sumOpenAt(item, at)) }));
  const parts = keptParts.map(({ item, kept }) => kept + take(item, Math.abs(item.minor) - kept));
  return sum(parts) === Math.abs(balance) ? parts : undefined;
}

/** Lists the changes that the items need from a date on. They add up to zero, so today's open amounts stay. */
export function listMissingChanges(items: readonly LinkedItem[], from: Instant) {
  const openSides = items.filter(({ changes }) => sumMinor(changes) > 0).map(({ minor }) => Math.sign(minor));
  // A debt and a credit that are both open today are kept apart on purpose, as during a dispute.
  if (uniq(openSides).length > 1) return [];
  const dates = uniq(items.flatMap(({ changes }) => changes.map(({ date }) => latest(date, from)))).sort();
  const rightAmounts = dates.map((date) => ({ date, parts: shareBalance(items, date) }));
  return items.flatMap((item, index) => {
    // A gap is the right open amount less the stored one. Each date needs the change of the gap since the date before.
    const gaps = rightAmounts.map(({ date, parts }) => (parts ? (parts[index] ?? 0) - sumOpenAt(item, date) : 0));
    return dates
      .map((date, step) => ({ itemId: item.itemId, date, minor: (gaps[step] ?? 0) - (gaps[step - 1] ?? 0) }))
      .filter(({ minor }) => minor !== 0);
  });
}
