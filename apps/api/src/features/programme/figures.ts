// A cluster's plan has targets, such as a number of jobs or an amount saved. This file finds the actual figure for each
// target. A figure comes from firms' yearly reports, is calculated from the log, or was entered by hand.
import { isNil, sortBy } from 'es-toolkit';
import { localTime, practiceSchema, type ClusterIndicator } from '@jointly/domain';
import { targetsByObligations, targetsByResults } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { Decimal, moneyToDecimal, orThrow, type Currency, type Instant } from '@jointly/kernel';
import type { ClusterDocument, Scope } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import { sumFirmReports, type FirmTotals } from './firm-totals';
import { readLinesUntil, type ReportPeriod } from './report-period';
import { trainedUntil } from './training.fields';

/** The indicators that are totals of firms' reports, each with the name of its field in a report. */
const firmFigures = {
  JOBS: 'jobs',
  JOBS_OF_WOMEN: 'women',
  JOBS_OF_YOUNG: 'young',
  SALES: 'sales',
  EXPORTS: 'exports',
} as const;

export const isReportedByFirms = (indicator = ''): boolean =>
  indicator in firmFigures || indicator in practiceSchema.words;

interface Figure {
  readonly value: string | null;
  /** For a total of firms' reports: the number of firms that the total rests on. */
  readonly firms?: number;
  /** For a total of firms' reports: the number of firms that could have reported. */
  readonly members?: number;
}

/** Finds the figure of an indicator that firms report: a total, or the number of firms that have adopted a practice. */
function findFirmFigure(totals: FirmTotals, indicator: ClusterIndicator): Figure {
  const field = firmFigures[indicator as keyof typeof firmFigures] as keyof FirmTotals['answers'] | undefined;
  const total = field ? totals[field] : totals.practices.find(({ practice }) => practice === indicator)?.firms;
  if (isNil(total)) return { value: null };
  const value = typeof total === 'number' ? String(total) : moneyToDecimal(total).toFixed();
  return { value, firms: field ? totals.answers[field] : totals.firms, members: totals.members };
}

export type FindFigure = (target: { readonly indicator?: ClusterIndicator; readonly name: string }) => Figure;

/**
 * The two ways of counting. `reached` counts what had been recorded by then. `achieved` takes savings, participation
 * and kept obligations from the results of the joint actions, and is otherwise the same.
 */
export type ClusterFigures = Record<'reached' | 'achieved', FindFigure>;

/** The figures of a cluster at the end of a period, or now if it has none. */
export async function figuresAt(
  cluster: ClusterDocument,
  scope: Scope,
  models: ReadModels,
  period: ReportPeriod,
): Promise<ClusterFigures> {
  const { currency } = await requireAssociation(models);
  const reached = await loadRecordedFigures(cluster, scope, models, period.end);
  const lines = await readLinesUntil(scope, period, models);
  const results = new Map(Object.entries(targetsByResults(lines, currency)));
  const achieved: FindFigure = (target) => {
    const figure = results.get(target.indicator ?? '');
    return figure === undefined ? reached(target) : { value: figure?.toFixed() ?? null };
  };
  return { reached, achieved };
}

/** Whether something had happened by `asOf`. Without `asOf`, it only has to have happened. */
const hasHappened = (at: Instant | undefined, asOf: Instant | undefined): boolean =>
  at !== undefined && (!asOf || at <= asOf);

/**
 * Returns a function that finds a target's figure as it was recorded by `asOf`. The figure is reported by firms or
 * calculated from the log, depending on the target's indicator. A target without an indicator has the latest figure
 * that was entered by hand under its name.
 */
async function loadRecordedFigures(
  cluster: ClusterDocument,
  scope: Scope,
  models: ReadModels,
  asOf?: Instant,
): Promise<FindFigure> {
  const { currency, timeZone } = orThrow(await models.directory.association(), 'the association');
  // Firms' reports count once their totals are published and their year is over.
  const finishedYears = cluster.publishedYears.filter((year) => !asOf || year < localTime(asOf, timeZone).year);
  const totals = await sumFirmReports(cluster.id, Math.max(0, ...finishedYears), models);
  const calculatedFigures = await calculateFigures(cluster, scope, currency, models, asOf);
  const countedFigures = cluster.figures.filter(({ countedAt }) => hasHappened(countedAt, asOf));
  const enteredByHand = sortBy(countedFigures, ['countedAt']);
  return ({ indicator, name }) => {
    if (indicator && isReportedByFirms(indicator)) return findFirmFigure(totals, indicator);
    const value = indicator
      ? calculatedFigures[indicator]
      : enteredByHand.findLast((figure) => figure.name === name)?.value;
    return { value: isNil(value) ? null : new Decimal(value).toFixed() };
  };
}

/** The figures that follow from the log. */
async function calculateFigures(
  cluster: ClusterDocument,
  scope: Scope,
  currency: Currency,
  models: ReadModels,
  asOf?: Instant,
): Promise<Readonly<Partial<Record<ClusterIndicator, Decimal | number | null>>>> {
  const { directory, indicators, ties } = models;
  const isKnown = (at: Instant | undefined) => hasHappened(at, asOf);
  const trainings = await directory.trainings(cluster.id);
  const hires = (await ties.all()).filter(
    ({ actionId, recordedAt, isHire }) =>
      isHire && isKnown(recordedAt) && (!scope.action || scope.action.includes(actionId)),
  );
  const twinningResults = cluster.twins
    .flatMap(({ results }) => results)
    .filter(({ happenedAt }) => isKnown(happenedAt));
  return {
    ...targetsByObligations((await indicators.participation(scope, asOf)).figure),
    SAVED: targetsByResults(await models.results.linesByAction(scope.action, { asOf }), currency).SAVED,
    // `TRAINED` counts member enterprises, and `PEOPLE_TRAINED` the guests, such as workers.
    TRAINED: trainedUntil(trainings, asOf),
    PEOPLE_TRAINED: trainedUntil(trainings, asOf, 'guestIds'),
    // `TRADED` counts the members that hired a machine from each other.
    TRADED: new Set(hires.flatMap(({ parties }) => parties)).size,
    JOINT_VENTURES: twinningResults.filter(({ kind }) => kind === 'JOINT_VENTURE').length,
    DIAGNOSTICS: isKnown(cluster.firstStudiedAt) ? 1 : 0,
    PLANS: isKnown(cluster.plans[0]?.adoptedAt) ? 1 : 0,
  };
}
