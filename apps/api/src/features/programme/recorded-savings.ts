// The savings that were recorded in a finished quarter. They never change, so asking twice reveals nothing: a
// correction counts in the quarter in which it is made, and the quarter keeps the formula of its time.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { flatMapAsync, sortBy, sumBy } from 'es-toolkit';
import { maxClusters } from '@jointly/domain';
import type { Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { addTo, groupBy, idsOf, type Instant } from '@jointly/kernel';
import { facts, history } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import { requireAssociation } from '../../core/queries/states';
import { chooseShownSums, listSavers, listSavings, type ActionSaving, type Measure } from './saving-groups';

/**
 * Lists the savings that were recorded by the quarter's end and, negated, those recorded by its start. So the list adds
 * up to what the quarter brought: a saving that was corrected from 500 to 800 is listed as 800 and -500.
 * @param happenedBefore leaves out what happened from this time on
 */
export function readRecordedSavings(
  { from, until }: Period,
  models: ReadModels,
  measure: Measure = 'saved',
  happenedBefore?: Instant,
) {
  const versionAt = (end: Instant) => models.results.versionOfQuarter({ from, until: end }, models.clock.now());
  async function readKnownAt(asOf: Instant, sign: number) {
    await nextTurn();
    const { currency } = await requireAssociation(models);
    const version = await versionAt(asOf);
    // Usually only the actions that the quarter concerns are read. If the formula's version changed in the quarter, all
    // are read. The quarter then has the new formula's effect on earlier actions, and no saving counts twice.
    const period = (await versionAt(from)) === (await versionAt(until)) ? { from, until } : undefined;
    const lines = (await models.results.linesByAction(undefined, { asOf, period, version })).flat();
    const wantedLines = happenedBefore ? lines.filter(({ at }) => at < happenedBefore) : lines;
    return listSavings(wantedLines, currency, measure).map((saving) => ({ ...saving, minor: sign * saving.minor }));
  }
  const read = async () => [...(await readKnownAt(until, 1)), ...(await readKnownAt(from, -1))];
  return models.cache.answer(facts.name, `recordedSavings ${measure} ${from} ${happenedBefore}`, read);
}

/** Reads when each joint action was opened in a cluster or moved to one, the earliest first. */
async function readPlacements(models: ReadModels) {
  const { entries } = await models.directory.clusters({ first: maxClusters });
  const placements = await flatMapAsync(idsOf(entries), async (clusterId) => {
    const events = await models.history.events.outlines({ about: clusterId });
    const isMoveAway = ({ type, sequence }: (typeof events)[number]) =>
      type === 'ClusterCorrected' && eventAt(sequence, models).event.data['clusterId'] !== clusterId;
    return events.filter((event) => !isMoveAway(event)).map((event) => ({ ...event, clusterId }));
  });
  return groupBy(sortBy(placements, ['sequence']), ({ owner }) => owner);
}

/**
 * Returns a function that finds the cluster in which a saving's joint action was at the quarter's end. With the present
 * cluster, moving the action would change two sums, and reveal its saving.
 */
export async function readClusterFinder(end: Instant, models: ReadModels) {
  const placements = await models.cache.answer(history.name, 'placements', () => readPlacements(models));
  return ({ actionId }: Pick<ActionSaving, 'actionId'>) =>
    placements.get(actionId)?.findLast(({ at }) => at <= end)?.clusterId ?? '';
}

/**
 * Returns the quarter's sum for each cluster that has savings. A sum is null if it would reveal one member's saving.
 * @param own the viewer's enterprises, whose savings the viewer could subtract
 */
async function calculateShownSavings(quarter: Period, own: readonly string[], models: ReadModels) {
  const findCluster = await readClusterFinder(quarter.until, models);
  const savingsByCluster = groupBy(await readRecordedSavings(quarter, models), findCluster);
  const shownSums = chooseShownSums(savingsByCluster, own);
  const withSavings = [...savingsByCluster].filter(([, savings]) => listSavers(savings).length > 0);
  return new Map(withSavings.map(([clusterId]) => [clusterId, shownSums.get(clusterId) ?? null]));
}

/**
 * For each quarter, adds up all that was recorded until its end for the joint actions that the cluster had then. These
 * totals could reveal a member, and must not be shown.
 */
export async function readRunningTotals(quarters: readonly Period[], clusterId: string, models: ReadModels) {
  const minorByAction = new Map<string, number>();
  const totals: number[] = [];
  for (const quarter of quarters) {
    for (const { actionId, minor } of await readRecordedSavings(quarter, models)) addTo(minorByAction, actionId, minor);
    const findCluster = await readClusterFinder(quarter.until, models);
    totals.push(
      sumBy([...minorByAction], ([actionId, minor]) => (findCluster({ actionId }) === clusterId ? minor : 0)),
    );
  }
  return totals;
}

/** Each cluster needs the savings of all the others, so they share one calculation. */
export function readShownSavings(quarter: Period, own: readonly string[], models: ReadModels) {
  const question = `shownSavings ${quarter.from} ${own.join()} ${models.status.position(history.name)}`;
  return models.cache.answer(facts.name, question, () => calculateShownSavings(quarter, own, models));
}
