// A cluster's savings, participation and kept commitments by quarter, as far as a viewer may see them.
import { mapAsync, memoize, uniq } from 'es-toolkit';
import { addUpResults, linesByEnd, type Period, type Ratio, type ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { earliest, money, type Money } from '@jointly/kernel';
import { requireAssociation } from '../../core/queries/states';
import { exposesMember } from '../../core/rights/small-groups';
import type { Viewer } from '../../core/rights/viewer';
import { findClusterScope } from './cluster-actions';
import { listQuartersSince } from './quarters';
import { readShownSavings } from './recorded-savings';
import { withoutWithheld } from './withheld-actions';

export interface Quarter extends Period {
  readonly clusterId: string;
  readonly isOver: boolean;
  readonly formulaVersion: number;
  readonly lines: readonly ResultLine[];
}

/** Reads all quarters since the founding or an earlier result. Only those who see totals get the running one. */
export async function readQuarters(viewer: Viewer, clusterId: string, models: ReadModels): Promise<Quarter[]> {
  const { foundedAt } = await requireAssociation(models);
  const scope = await withoutWithheld(viewer, await findClusterScope(viewer, clusterId, models), models);
  const lines = await models.results.lines(scope);
  const periods = await listQuartersSince(lines.map(({ at }) => at).reduce(earliest, foundedAt), models);
  const ends = periods.map(({ until }) => until);
  const readLinesByQuarter = memoize(async (version: number) =>
    linesByEnd(await models.results.lines(scope, { version }), ends),
  );
  const now = models.clock.now();
  const shownPeriods = periods.filter(({ until }) => until <= now || viewer.seesTotals);
  return mapAsync(shownPeriods, async (period) => {
    const formulaVersion = await models.results.versionOfQuarter(period, now);
    const ownLines = (await readLinesByQuarter(formulaVersion)).get(period.until) ?? [];
    return { clusterId, ...period, isOver: period.until <= now, formulaVersion, lines: ownLines };
  });
}

/**
 * Those who see totals get the quarter's savings as they are known today, as in their reports. Others, such as the
 * agency, get what was entered during the quarter. That figure never changes, so asking twice reveals no correction.
 *
 * For example, a saving of 100 in March is corrected to 80 in May. An officer then sees 80 in the first quarter. For
 * the agency, 100 count in the first quarter and -20 in the second. A sum that would expose a member is null.
 */
export async function findSaved(viewer: Viewer, quarter: Quarter, models: ReadModels): Promise<Money | null> {
  const { currency } = await requireAssociation(models);
  if (viewer.seesTotals) return addUpResults(quarter.lines, currency).saved;
  const minor = (await readShownSavings(quarter, await viewer.ownEnterprises(), models)).get(quarter.clusterId);
  return minor === null ? null : money(minor ?? 0, currency);
}

export async function findKept(viewer: Viewer, { lines }: Quarter, models: ReadModels): Promise<Ratio | null> {
  const { currency } = await requireAssociation(models);
  const members = uniq(lines.filter(({ amounts }) => amounts.due).flatMap(({ enterprise }) => enterprise ?? []));
  const isWithheld = !viewer.seesTotals && exposesMember(members, await viewer.ownEnterprises());
  return isWithheld ? null : addUpResults(lines, currency).kept;
}
