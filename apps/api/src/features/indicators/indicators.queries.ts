// Figures about participation, savings and reliability, for viewers who may see them.
import { savings as savingsIndicator, type Participation, type Ratio, type Reliability } from '@jointly/indicators';
import { earliest, latest, type EnterpriseId, type Instant } from '@jointly/kernel';
import { directory, facts, type LogTime, type Scope } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { jointActions } from '../joint-actions/joint-action.queries';
import { association } from '../parties/association.queries';
import { clusterOf, scopeOf } from '../programme/programme.queries';
import { allEnterprises } from '../programme/tie.queries';
import { inspect } from '../audit/inspect';
import { Fault, notFound } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { periodIn, monthEndsIn } from '../../core/queries/period';

interface ScopeArgs {
  readonly enterpriseId?: string | null;
  readonly actionId?: string | null;
  readonly clusterId?: string | null;
  readonly asOf?: Instant | null;
}

/** Queries wait until these read models include what the client wrote before. */
const waitsFor = [...new Set([facts.name, directory.name, ...jointActions.waitsFor])];

/**
 * The figures of one enterprise are for viewers who may see it. Those of all members together are for people with a
 * role. @throws Fault
 */
async function scopeFor(person: Viewer, args: ScopeArgs, models: ReadModels): Promise<Scope> {
  const { enterpriseId, actionId, clusterId } = args;
  // Roles that are limited to other clusters or joint actions do not count here. Without an id, no limited role counts.
  const viewer = await person.within(actionId ?? clusterId ?? '');
  if (clusterId) await clusterOf(clusterId, models);
  const scope = {
    ...(clusterId && (await scopeOf(viewer, clusterId, models))),
    ...(enterpriseId && { enterprise: enterpriseId as EnterpriseId }),
    ...(actionId && { action: actionId }),
  };
  // Auditors see the period that their permit covers, and `inspect` records what they look at.
  if (viewer.isAuditing || (viewer.permit && !viewer.seesTotals)) {
    const { start } = await inspect(viewer, { at: 'FIGURES', about: actionId ?? clusterId ?? enterpriseId }, models);
    return { ...scope, ...(start && { start }) };
  }
  if (enterpriseId && !(await viewer.sees(enterpriseId))) throw notFound('enterprise');
  if (!enterpriseId && !viewer.seesTotals)
    throw new Fault(
      'FORBIDDEN',
      'Only people with a role can see the figures of all members together. Name your enterprise.',
    );
  return scope;
}

/** The requested moment, or the end of the auditor's permit, which hides everything after it. */
function momentFor({ permit, seesTotals, isAuditing }: Viewer, { asOf }: ScopeArgs): Instant | undefined {
  const permitEnd = seesTotals && !isAuditing ? undefined : permit?.scope.end;
  return asOf && permitEnd ? earliest(asOf, permitEnd) : (asOf ?? permitEnd);
}

/** Removes the figures of single enterprises for viewers who may not see them. */
const visibleFigure = <Figure extends Participation>(viewer: Viewer, { enterprise }: Scope, figure: Figure): Figure => {
  const maySeeMembers = viewer.seesMembers || viewer.permit || enterprise !== undefined;
  return { ...figure, members: maySeeMembers ? figure.members : [] };
};

export const participation = defineQuery({
  waitsFor,
  answer: async (viewer, args: ScopeArgs, models): Promise<Participation & LogTime> => {
    const scope = await scopeFor(viewer, args, models);
    const asOf = momentFor(viewer, args);
    // `time` names the last event that the figure includes, and when it was recorded.
    const { figure, ...time } = await models.indicators.participation(scope, asOf);
    return visibleFigure(viewer, scope, { ...figure, ...time });
  },
});

interface PeriodArgs {
  readonly start: Instant;
  readonly end: Instant;
}

interface RateArgs extends PeriodArgs {
  readonly clusterId?: string | null;
}

export const participationRate = defineQuery({
  waitsFor,
  answer: async (viewer, { start, end, clusterId }: RateArgs, models): Promise<Ratio> => {
    // Auditors get the rate of the part of the period that their permit covers.
    const permitted = await scopeFor(viewer, { clusterId: clusterId ?? null }, models);
    const from = permitted.start ? latest(start, permitted.start) : start;
    const until = momentFor(viewer, { asOf: end })!;
    const members = clusterId && (await models.directory.enterprises(allEnterprises, { clusterId })).entries;
    const among = members ? members.map(({ id }) => id) : undefined;
    return (await models.indicators.participationRate({ from, until }, among)).figure;
  },
});

export const savings = defineQuery({
  waitsFor,
  answer: async (viewer, args: ScopeArgs, models) => {
    const scope = await scopeFor(viewer, args, models);
    const { figure, ...time } = await models.indicators.savings(scope, momentFor(viewer, args));
    const { formulaVersion } = savingsIndicator;
    return figure.map((one) => ({ ...one, ...time, formulaVersion }));
  },
});

const maxMonths = 36;

/** The figures at the end of each month of a period, in the association's time zone. @throws Fault */
export const figuresByMonth = defineQuery({
  waitsFor,
  answer: async (viewer, { start, end, ...asked }: ScopeArgs & PeriodArgs, models) => {
    const period = periodIn({ start, end }, maxMonths * 31);
    const scope = await scopeFor(viewer, asked, models);
    const { timeZone } = await association.answer(viewer, {}, models);
    const ends = [...monthEndsIn(period.from, momentFor(viewer, { asOf: end })!, timeZone)];
    const { formulaVersion } = savingsIndicator;
    const { enterprise, ...narrower } = scope;
    const isWholeRecord =
      enterprise !== undefined && Object.keys(narrower).length === 0 && (await viewer.sees(enterprise));
    const trend = isWholeRecord ? await models.records.overTime(enterprise, ends) : [];
    return (await models.indicators.overTime(scope, ends)).map(({ asOf, sequence, ...figures }, month) => ({
      asOf,
      reliability: trend[month] ?? null,
      participation: visibleFigure(viewer, scope, { ...figures.participation, asOf, sequence }),
      savings: figures.savings.map((one) => ({ ...one, asOf, sequence, formulaVersion })),
    }));
  },
});

interface InAction {
  readonly id: string;
  readonly enterpriseId?: string | null;
}

/**
 * The savings of one enterprise in one joint action, or the viewer's own if none is named. Null for viewers who may not
 * see them.
 */
export const savingsInAction = defineQuery({
  waitsFor,
  answer: async (viewer, { id: actionId, ...asked }: InAction, models) => {
    if (!asked.enterpriseId && viewer.seesTotals) return savings.answer(viewer, { actionId }, models);
    const enterpriseId = asked.enterpriseId ?? (await viewer.ownEnterprises(models.directory))[0];
    if (!enterpriseId || !(await viewer.sees(enterpriseId))) return null;
    return savings.answer(viewer, { actionId, enterpriseId }, models);
  },
});

export const reliability = defineQuery({
  waitsFor,
  answer: async (
    viewer,
    { enterpriseId, asOf }: { readonly enterpriseId: string; readonly asOf?: Instant | null },
    models,
  ): Promise<Reliability & LogTime> => {
    if (!(await viewer.sees(enterpriseId))) throw notFound('enterprise');
    if (asOf) return (await models.records.overTime(enterpriseId as EnterpriseId, [asOf]))[0]!;
    const { figure, ...time } = await models.indicators.reliability(enterpriseId as EnterpriseId);
    return { ...figure, ...time };
  },
});

export const record = defineQuery({
  waitsFor,
  answer: async (viewer, { enterpriseId }: { readonly enterpriseId: string }, models) => {
    if (!(await viewer.sees(enterpriseId))) throw notFound('enterprise');
    return models.records.record(enterpriseId as EnterpriseId);
  },
});

/** Participation in a joint action, for viewers who may see totals over all members; null for others. */
export const participationIn = defineQuery({
  waitsFor,
  answer: async (viewer, { id: actionId }: { readonly id: string }, models) =>
    viewer.seesTotals ? participation.answer(viewer, { actionId }, models) : null,
});
