// The figures of a cluster that its targets are compared with.
import { sortBy } from 'es-toolkit';
import { localTime, type ClusterIndicator } from '@jointly/domain';
import { actedTogether, type ActedTogether } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { Decimal, moneyToDecimal, type Instant } from '@jointly/kernel';
import type { ClusterDocument, Scope } from '@jointly/read-models';
import { sumFirmReports } from './firm-totals';
import { trainedUntil } from './training.fields';

/** What members did together until `asOf`, or until now. */
export async function readActedTogether(
  scope: Scope,
  indicators: ReadModels['indicators'],
  asOf?: Instant,
): Promise<ActedTogether> {
  const [participation, savings] = await Promise.all([
    indicators.participation(scope, asOf),
    indicators.savings(scope, asOf),
  ]);
  return { participation: participation.figure, savings: savings.figure };
}

/** The published totals of the latest year that was over by then. */
async function firmFiguresAt(cluster: ClusterDocument, { directory }: ReadModels, asOf?: Instant) {
  const { currency, timeZone } = (await directory.association())!;
  const year = Math.max(0, ...cluster.publishedYears.filter((one) => !asOf || one < localTime(asOf, timeZone).year));
  const { jobs, women, young, sales, exports } = sumFirmReports(
    year,
    await directory.firmReports(cluster.id, year),
    currency,
  );
  return {
    JOBS: jobs,
    JOBS_OF_WOMEN: women,
    JOBS_OF_YOUNG: young,
    SALES: sales && moneyToDecimal(sales),
    EXPORTS: exports && moneyToDecimal(exports),
  };
}

export type FindFigure = (target: { readonly indicator?: ClusterIndicator; readonly name: string }) => string | null;

/** The figures of a cluster at a moment, or now if it is left out. */
export async function figuresAt(
  cluster: ClusterDocument,
  scope: Scope,
  models: ReadModels,
  asOf?: Instant,
): Promise<FindFigure> {
  const { directory, indicators, ties } = models;
  const { currency } = (await directory.association())!;
  const isKnown = (at: Instant | undefined) => at !== undefined && (!asOf || at <= asOf);
  const trainings = await directory.trainings(cluster.id);
  const hires = (await ties.all()).filter(
    ({ actionId, recordedAt, isHire }) =>
      isHire && isKnown(recordedAt) && (!scope.action || scope.action.includes(actionId)),
  );
  const twinned = cluster.twins.flatMap(({ results }) => results).filter(({ happenedAt }) => isKnown(happenedAt));
  const computed: Readonly<Record<ClusterIndicator, Decimal | number | null>> = {
    ...actedTogether(await readActedTogether(scope, indicators, asOf), currency),
    ...(await firmFiguresAt(cluster, models, asOf)),
    // `TRAINED` counts member enterprises, and `PEOPLE_TRAINED` the guests, such as workers.
    TRAINED: trainedUntil(trainings, asOf),
    PEOPLE_TRAINED: trainedUntil(trainings, asOf, 'guestIds'),
    // Members that hired a machine from each other.
    TRADED: new Set(hires.flatMap(({ parties }) => parties)).size,
    JOINT_VENTURES: twinned.filter(({ kind }) => kind === 'JOINT_VENTURE').length,
    DIAGNOSTICS: Number(isKnown(cluster.firstStudiedAt)),
    PLANS: Number(isKnown(cluster.plans[0]?.adoptedAt)),
  };
  const known = cluster.figures.filter(({ countedAt }) => isKnown(countedAt));
  const reported = sortBy(known, ['countedAt']);
  return ({ indicator, name }) => {
    const figure = indicator ? computed[indicator] : (reported.findLast((one) => one.name === name)?.value ?? null);
    return figure === null ? null : new Decimal(figure).toFixed();
  };
}
