// The figures of a cluster that its targets are compared with.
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

/** The totals of firms' reports that can be targets, each with its field in a report. */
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
  /** For a total of firms' reports: on how many firms it rests, and how many could have reported. */
  readonly firms?: number;
  readonly members?: number;
}

/** A total of firms' reports, or the number of firms that have a practice. */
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

/** A figure is reported by firms, calculated from the log or, if its target has no indicator, entered by hand. */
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
  const calculated = await calculateFigures(cluster, scope, currency, models, asOf);
  const counted = cluster.figures.filter(({ countedAt }) => hasHappened(countedAt, asOf));
  const enteredByHand = sortBy(counted, ['countedAt']);
  return ({ indicator, name }) => {
    if (indicator && isReportedByFirms(indicator)) return findFirmFigure(totals, indicator);
    const value = indicator ? calculated[indicator] : enteredByHand.findLast((figure) => figure.name === name)?.value;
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
    // Members that hired a machine from each other.
    TRADED: new Set(hires.flatMap(({ parties }) => parties)).size,
    JOINT_VENTURES: twinningResults.filter(({ kind }) => kind === 'JOINT_VENTURE').length,
    DIAGNOSTICS: isKnown(cluster.firstStudiedAt) ? 1 : 0,
    PLANS: isKnown(cluster.plans[0]?.adoptedAt) ? 1 : 0,
  };
}
