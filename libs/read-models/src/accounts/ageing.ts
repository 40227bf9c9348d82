// Who owes how much, and for how long.
import { idSchema } from '@jointly/domain';
import { addMoney, described, groupBy, money, moneySchema, orThrow, type Instant } from '@jointly/kernel';
import { defineDocument, type DocumentOf } from '../document';
import { findDeadline, standingAt, type ItemDocument } from './documents';
import { overdueLongerThan, type DueClock } from './overdue';

export const agedDebtShape = defineDocument(
  'AgedDebt',
  'What one party owes or is owed, by the days that it is overdue.',
  {
    partyId: described(idSchema, 'The member or the supplier. Null for what is on the book’s own account.'),
    notDue: described(moneySchema, 'What is not due yet, or is disputed.'),
    upTo30Days: described(moneySchema, 'What is 1 to 30 days overdue.'),
    upTo60Days: described(moneySchema, 'What is 31 to 60 days overdue.'),
    upTo90Days: described(moneySchema, 'What is 61 to 90 days overdue.'),
    over90Days: described(moneySchema, 'What is more than 90 days overdue.'),
    total: described(moneySchema, 'The sum of these. What is open in the other direction is not deducted.'),
  },
);
export interface AgedDebt extends DocumentOf<typeof agedDebtShape> {
  /** The number of the first event about one of its open items. */
  readonly since: number;
}

const overdueAges = ['upTo30Days', 'upTo60Days', 'upTo90Days'] as const;

/** @param limits the earliest due date of each of the `overdueAges` */
function classifyAge(item: ItemDocument, clock: DueClock, limits: readonly Instant[]) {
  if (standingAt(item, clock) !== 'OVERDUE') return 'notDue';
  const dueAt = orThrow(findDeadline(item), 'the due date of an overdue item');
  return overdueAges[limits.findIndex((limit) => dueAt >= limit)] ?? 'over90Days';
}

/** Adds up these open items of each party, by their age at a time. */
export function agedDebts(openItems: readonly ItemDocument[], clock: DueClock): AgedDebt[] {
  const limits = [30, 60, 90].map((days) => overdueLongerThan(days, clock));
  return [...groupBy(openItems, ({ partyId }) => partyId)].map(([partyId, items]) => {
    const zero = money(0, orThrow(items[0], 'the first item of a party').open.currency);
    const sums = { notDue: zero, upTo30Days: zero, upTo60Days: zero, upTo90Days: zero, over90Days: zero };
    for (const item of items) {
      const age = classifyAge(item, clock, limits);
      sums[age] = addMoney(sums[age], item.open);
    }
    const since = items.reduce((first, item) => Math.min(first, item.since), Infinity);
    return { partyId, ...sums, total: Object.values(sums).reduce(addMoney), since };
  });
}
