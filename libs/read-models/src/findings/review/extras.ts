// Finds a regular expense that was paid once too often, whatever the paper, the words and the category of that payment.
import { absoluteAmount } from '@jointly/domain';
import { groupBy, ifSet, latest, type Instant } from '@jointly/kernel';
import { difference, maxBy, minBy } from 'es-toolkit';
import { daysBetween } from '../rules/rule';
import type { Entry, Unseal } from './documents';
import type { Marked } from './mark-documents';
import { findSeries } from './series';

const ofContracts = /^expense:(rent|staff|interest)$/;

/** Two guards with one wage, or a weekly rent, give more extras than one for each three regular payments. */
const regularPerExtra = 3;

/** An extra is this close to a regular payment. */
const nearDays = 25;

/** @param bills those of all years that are still in the books */
export function findExtras(bills: readonly Entry[], unseal: Unseal): Marked[] {
  const latestAt = bills.reduce((last, { at }) => latest(last, at), '' as Instant);
  const expenses = bills.filter(({ kind, account }) => kind === 'EXPENSE' && account?.startsWith('expense:'));
  const alike = groupBy(expenses, ({ partyId, amount }) => [partyId, amount?.minor].join());
  return [...alike.values()].flatMap((same) => markExtras(same, latestAt, unseal));
}

/** @param same the expenses of one party with one amount */
function markExtras(same: readonly Entry[], latestAt: Instant, unseal: Unseal): Marked[] {
  const contracts = [...groupBy(same, ({ account = '' }) => account)].filter(([account]) => ofContracts.test(account));
  const allSeries = contracts.map(([, entries]) => findSeries(entries, latestAt));
  const series = maxBy(allSeries, ({ length }) => length) ?? [];
  const extras = difference(same, allSeries.filter(({ length }) => length >= regularPerExtra).flat());
  if (series.length < regularPerExtra * extras.length) return [];
  return extras.flatMap(({ sequence, datedAt }) => {
    const daysApart = (other: Entry) => Math.abs(daysBetween(other.datedAt, datedAt));
    const near = minBy(series, daysApart);
    if (!near || daysApart(near) > nearDays) return [];
    const saw = { amount: near.amount && absoluteAmount(near.amount), subject: unseal(near.purpose) || undefined };
    return { sequence, mark: 'ONE_TOO_MANY', earlier: near.sequence, comparedAt: near.datedAt, ...ifSet(saw) };
  });
}
