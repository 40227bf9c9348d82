// Finds a regular expense that was paid once too often. If a rent of 500 is paid each month, a second expense of 500 in
// March is marked for the auditor. It is marked even if it has another paper, purpose or category than the rent.
import { absoluteAmount } from '@jointly/domain';
import { groupBy, ifSet, latest, type Instant } from '@jointly/kernel';
import { difference, maxBy, minBy } from 'es-toolkit';
import { daysBetween } from '../rules/rule';
import type { Entry, Unseal } from './documents';
import type { Marked } from './mark-documents';
import { findSeries } from './series';

/** Matches the accounts of expenses that are paid regularly under a contract. */
const contractAccounts = /^expense:(rent|staff|interest)$/;

/**
 * An "extra" is a payment that does not fit the regular series. Extras are marked only if there are three regular
 * payments for each. More extras have a harmless cause, such as two guards with the same wage, or a weekly rent.
 */
const regularPerExtra = 3;

/** An extra is marked only if a regular payment is at most this many days away. */
const nearDays = 25;

/**
 * Returns a mark for each expense that is one too many.
 * @param bills the bills of all years that are not reversed
 */
export function findExtras(bills: readonly Entry[], unseal: Unseal): Marked[] {
  const latestAt = bills.reduce((last, { at }) => latest(last, at), '' as Instant);
  const expenses = bills.filter(({ kind, account }) => kind === 'EXPENSE' && account?.startsWith('expense:'));
  const byPartyAndAmount = groupBy(expenses, ({ partyId, amount }) => [partyId, amount?.minor].join());
  return [...byPartyAndAmount.values()].flatMap((equalExpenses) => markExtras(equalExpenses, latestAt, unseal));
}

/** Marks the extras among the expenses of one party with one amount. `latestAt` is when the last bill was entered. */
function markExtras(equalExpenses: readonly Entry[], latestAt: Instant, unseal: Unseal): Marked[] {
  const byAccount = groupBy(equalExpenses, ({ account = '' }) => account);
  const contracts = [...byAccount].filter(([account]) => contractAccounts.test(account));
  const allSeries = contracts.map(([, entries]) => findSeries(entries, latestAt));
  const longestSeries = maxBy(allSeries, ({ length }) => length) ?? [];
  const regularPayments = allSeries.filter(({ length }) => length >= regularPerExtra).flat();
  const extras = difference(equalExpenses, regularPayments);
  const areTooManyToMark = longestSeries.length < regularPerExtra * extras.length;
  if (areTooManyToMark) return [];
  return extras.flatMap(({ sequence, datedAt }) => {
    const daysApart = (regularPayment: Entry) => Math.abs(daysBetween(regularPayment.datedAt, datedAt));
    const nearestPayment = minBy(longestSeries, daysApart);
    if (!nearestPayment || daysApart(nearestPayment) > nearDays) return [];
    const details = {
      amount: nearestPayment.amount && absoluteAmount(nearestPayment.amount),
      subject: unseal(nearestPayment.purpose) || undefined,
    };
    return {
      sequence,
      mark: 'ONE_TOO_MANY',
      earlier: nearestPayment.sequence,
      comparedAt: nearestPayment.datedAt,
      ...ifSet(details),
    };
  });
}
