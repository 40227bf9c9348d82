// Who owes how much, and for how long.
import { mapValues } from 'es-toolkit';
import { idSchema } from '@jointly/domain';
import { addMoney, described, groupBy, money, moneySchema } from '@jointly/kernel';
import { defineDocument, type DocumentOf } from '../document';
import type { ItemDocument } from './documents';
import { listOverdue, overdueLongerThan, type DueClock } from './overdue';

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

/** Adds up these open items of each party, by their age at a time. */
export function agedDebts(openItems: readonly ItemDocument[], clock: DueClock): AgedDebt[] {
  const limits = [30, 60, 90].map((days) => overdueLongerThan(days, clock));
  return [...groupBy(openItems, ({ partyId }) => partyId)].map(([partyId, items]) => {
    const total = items.map(({ open }) => open).reduce(addMoney);
    const sums = { notDue: total.minor, upTo30Days: 0, upTo60Days: 0, upTo90Days: 0, over90Days: 0 };
    for (const { minor, dueAt } of items.flatMap((item) => listOverdue(item, clock))) {
      const age = overdueAges[limits.findIndex((limit) => dueAt >= limit)] ?? 'over90Days';
      sums[age] += minor;
      sums.notDue -= minor;
    }
    const since = items.reduce((first, item) => Math.min(first, item.since), Infinity);
    return { partyId, ...mapValues(sums, (minor) => money(minor, total.currency)), total, since };
  });
}
