// The association's overheads in the period of `results`. They belong to no joint action, so they are in no saving.
import { sumBy } from 'es-toolkit';
import { associationBook, groupOfAccount } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { later, money, type Instant, type Money } from '@jointly/kernel';
import { loadBalancesBetween, cutAt } from '@jointly/read-models';
import type { Viewer } from '../../core/rights/viewer';
import { findPeriod } from '../accounts/book-rights';
import { readBook } from '../financial-years/book-years';
import type { ResultsQuestion } from './result-sheet';
import type { ResultsArgs } from './results.args';

const isFiltered = ({ clusterId, book, kind, actionId, enterpriseId }: ResultsArgs): boolean =>
  [clusterId, book, kind, actionId, enterpriseId].some(Boolean);

/** Adds up the expense categories of the annual statement. The question's period is within the viewer's permit already. */
export async function readRunningCosts(
  viewer: Viewer,
  args: ResultsArgs,
  { period, asOf }: ResultsQuestion,
  models: ReadModels,
): Promise<Money | null> {
  if (isFiltered(args) || !(await findPeriod(viewer, {}))) return null;
  const book = await readBook(associationBook, models);
  const cut = (at: Instant) => ({ ...cutAt(at, book.years), ...(asOf && { recordedUntil: later(asOf, 1) }) });
  const balances = await loadBalancesBetween(book, { opening: cut(period.from), closing: cut(period.until) });
  const expenses = [...balances].filter(([account]) => groupOfAccount(account).startsWith('EXPENSE_'));
  const total = sumBy(expenses, ([, minor]) => minor);
  return money(total, book.currency);
}
