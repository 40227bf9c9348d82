// A cluster's plan has targets, such as a number of jobs or an amount saved. This file finds the actual figure for each
// target. A figure comes from firms' yearly reports, is calculated from the log, or was entered by hand.
import { isNil, sortBy } from 'es-toolkit';
import { localTime, practiceSchema, type ClusterIndicator } from '@jointly/domain';
import { targetsByObligations, targetsByResults } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { Decimal, moneyToDecimal, type Instant } from '@jointly/kernel';
import { isStandingTie, type ClusterDocument, type Scope, type Tie, type TrainingDocument } from '@jointly/read-models';
import { requireAssociation } from '../../core/queries/states';
import { sumFirmReports, type FirmTotals } from './firm-totals';
import { countLateRecords } from './recorded-actions';
import { readLinesUntil, readTies, type ReportPeriod } from './report-period';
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

export interface Figure {
  readonly value: string | null;
  /** Set if there is a value that the viewer may not see. No sum may do without it. */
  readonly isWithheld?: boolean;
  /** Whether the value leaves out something that the agency may not see. */
  readonly isIncomplete?: boolean;
  /** For a total of firms' reports: the number of firms that the total rests on. */
  readonly firms?: number;
  /** For a total of firms' reports: the number of firms that could have reported. */
  readonly members?: number;
}

/** Finds the number of firms that have adopted a practice. It has no value if `totals` does not list the practice. */
function findPracticeFigure(totals: FirmTotals, indicator: ClusterIndicator): Figure {
  const adoption = totals.practices.find(({ practice }) => practice === indicator);
  if (!adoption) return { value: null };
  return { value: String(adoption.firms), firms: totals.firms, members: totals.members };
}

/** Finds the figure of an indicator that firms report: a total, or the number of firms that have adopted a practice. */
function findFirmFigure(totals: FirmTotals, indicator: ClusterIndicator): Figure {
  const field = firmFigures[indicator as keyof typeof firmFigures] as keyof FirmTotals['answers'] | undefined;
  if (field === undefined) return findPracticeFigure(totals, indicator);
  const total = totals[field];
  if (isNil(total)) return { value: null };
  const value = typeof total === 'number' ? String(total) : moneyToDecimal(total).toFixed();
  return { value, firms: totals.answers[field], members: totals.members };
}

export type FindFigure = (target: { readonly indicator?: ClusterIndicator; readonly name: string }) => Figure;

/**
 * The two ways of counting. `reached` counts what had been recorded by then. `achieved` takes savings, participation
 * and kept obligations from the results of the joint actions, and counts recorded actions on their own days.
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
  const knownActions = new Decimal(reached({ indicator: 'JOINT_ACTIONS', name: '' }).value ?? 0);
  results.set('JOINT_ACTIONS', knownActions.plus(await countLateRecords(scope, period, models)));
  results.set('TRADED', new Decimal(countTraders(await readTies(period, models), scope, period.end)));
  const achieved: FindFigure = (target) => {
    const figure = results.get(target.indicator ?? '');
    const isTakenFromResults = figure !== undefined;
    if (!isTakenFromResults) return reached(target);
    return { value: figure?.toFixed() ?? null };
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
  const { currency, timeZone } = await requireAssociation(models);
  const totals = await sumFirmReports(cluster.id, findReportedYear(cluster, timeZone, asOf), models);
  const participation = await models.indicators.participation(scope, asOf);
  const resultLines = await models.results.linesByAction(scope.action, { asOf });
  const calculatedFigures = {
    ...countOwnRecords(cluster, await models.directory.trainings(cluster.id), asOf),
    ...targetsByObligations(participation.figure),
    SAVED: targetsByResults(resultLines, currency).SAVED,
    TRADED: countTraders(await models.ties.all(), scope, asOf),
  };
  return ({ indicator, name }) =>
    indicator ? pickFigure(indicator, totals, calculatedFigures) : { value: findEnteredFigure(cluster, name, asOf) };
}

/** Firms' reports count once their totals are published and their year is over. Until then, the year is 0. */
export const findReportedYear = ({ publishedYears }: ClusterDocument, timeZone: string, asOf?: Instant): number =>
  Math.max(0, ...publishedYears.filter((year) => !asOf || year < localTime(asOf, timeZone).year));

export function pickFigure(
  indicator: ClusterIndicator,
  totals: FirmTotals,
  calculatedFigures: Partial<Record<ClusterIndicator, Decimal | number | null>>,
): Figure {
  if (isReportedByFirms(indicator)) return findFirmFigure(totals, indicator);
  const value = calculatedFigures[indicator];
  return { value: isNil(value) ? null : new Decimal(value).toFixed() };
}

/** The latest figure that was entered by hand under a name, and counted at `asOf` or earlier. */
export function findEnteredFigure({ figures }: ClusterDocument, name: string, asOf?: Instant): string | null {
  const counted = figures.filter((figure) => figure.name === name && hasHappened(figure.countedAt, asOf));
  const latest = sortBy(counted, ['countedAt']).at(-1);
  return latest ? new Decimal(latest.value).toFixed() : null;
}

/** Counts the members that hired a machine from each other. A scope without `action` covers all joint actions. */
export function countTraders(ties: readonly Tie[], { action }: Scope, asOf?: Instant): number {
  const hires = ties.filter((tie) => tie.isHire && hasHappened(tie.recordedAt, asOf) && isStandingTie(tie, asOf));
  const hiresInScope = hires.filter(({ actionId }) => !action || action.includes(actionId));
  return new Set(hiresInScope.flatMap(({ parties }) => parties)).size;
}

/** The figures that follow from the cluster's own records, without its joint actions. */
export function countOwnRecords(cluster: ClusterDocument, trainings: readonly TrainingDocument[], asOf?: Instant) {
  const isKnown = (at: Instant | undefined) => hasHappened(at, asOf);
  // A twin is another cluster with which this one has a partnership.
  const twinningResults = cluster.twins
    .flatMap(({ results }) => results)
    .filter(({ happenedAt }) => isKnown(happenedAt));
  return {
    // `TRAINED` counts member enterprises, and `PEOPLE_TRAINED` the guests, such as workers.
    TRAINED: trainedUntil(trainings, asOf),
    PEOPLE_TRAINED: trainedUntil(trainings, asOf, 'guestIds'),
    JOINT_VENTURES: twinningResults.filter(({ kind }) => kind === 'JOINT_VENTURE').length,
    DIAGNOSTICS: isKnown(cluster.firstStudiedAt) ? 1 : 0,
    PLANS: isKnown(cluster.plans[0]?.adoptedAt) ? 1 : 0,
  };
}
