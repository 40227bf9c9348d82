import { instant } from '@jointly/kernel';
import { memberId, PurchaseStory } from '../../testing';
import { findStartOfCounting } from './records';

// The association closed on 1 April, and was reopened on 1 June.
const closures = [{ from: instant('2026-04-02T00:00:00Z'), until: instant('2026-06-02T00:00:00Z') }];

it.each([
  ['the day before the closing', '2025-12-31T15:00:00Z', '2026-03-31T15:00:00Z'],
  ['the day of the closing', '2026-01-01T15:00:00Z', '2026-06-09T00:00:00Z'],
  ['a day of the closure', '2026-02-01T15:00:00Z', '2026-06-09T00:00:00Z'],
])('An unconfirmed bill whose 90 days end on %s counts only once the member could answer', (_day, enteredAt, start) => {
  const account = new PurchaseStory().charge().account(memberId(1));
  const bills = [...account.items.values()].map((bill) => ({ ...bill, countsFrom: instant(enteredAt) }));
  expect(findStartOfCounting({ ...account, closures }, bills, 7)).toBe(instant(start));
});
