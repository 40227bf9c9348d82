// Figures about participation, savings and reliability, for viewers who may see them.
import { ArgsType, ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import {
  participationShape,
  ratioShape,
  reliabilityShape,
  savings as savingsIndicator,
  savingsShape,
  type Participation,
  type Ratio,
  type Reliability,
} from '@jointly/indicators';
import { described, earliest, instantSchema, latest, nullable, type EnterpriseId, type Instant } from '@jointly/kernel';
import { defineDocument, directory, facts, wholeList, type LogTime, type Scope } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { JointAction } from '../../core/graphql/types/interfaces';
import { DateTime } from '../../core/graphql/types/scalars';
import { jointActions } from '../joint-actions/joint-action.fields';
import { association } from '../parties/association.fields';
import { clusterOf, scopeOf } from '../programme/programme.fields';
import { inspect } from '../../core/rights/inspect';
import { Fault, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { periodIn, monthEndsIn } from '../../core/lists/period';
import { defineQuery } from '../../core/queries/query';

/** Queries wait until these read models include what the client wrote before. */
const waitsFor = [facts, directory, ...jointActions.waitsFor];

@ArgsType()
class SubjectArgs {
  @OptionalArg(ID, 'The enterprise. Absent for all enterprises together.')
  enterpriseId?: string | null;

  @OptionalArg(ID, 'The joint action. Absent for all joint actions.')
  actionId?: string | null;

  @OptionalArg(ID, 'The cluster, if no joint action is named. Absent for all clusters.')
  clusterId?: string | null;
}

@ArgsType()
class ScopeArgs extends SubjectArgs {
  @OptionalArg(DateTime, 'The time for which the figure is computed, such as the end of a month. Absent for now.')
  asOf?: Instant | null;
}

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

export const participation = defineField('Query', 'participation', {
  description: 'Who takes part in joint actions, and how far.',
  type: participationShape,
  args: ScopeArgs,
  cost: 300,
  waitsFor,
  answer: async (viewer, args, models): Promise<Participation & LogTime> => {
    const scope = await scopeFor(viewer, args, models);
    const asOf = momentFor(viewer, args);
    // `time` names the last event that the figure includes, and when it was recorded.
    const { figure, ...time } = await models.indicators.participation(scope, asOf);
    return visibleFigure(viewer, scope, { ...figure, ...time });
  },
});

@ArgsType()
class RateArgs {
  @Arg(DateTime, 'The beginning of the period.')
  start!: Instant;

  @Arg(DateTime, 'The end of the period, exclusive.')
  end!: Instant;

  @OptionalArg(ID, 'The cluster whose members are counted. Absent for all members.')
  clusterId?: string | null;
}

export const participationRate = defineField('Query', 'participationRate', {
  description:
    'The participation rate: members that met an obligation in a period, of those that were members for long enough in it.',
  type: ratioShape,
  args: RateArgs,
  cost: 300,
  waitsFor,
  answer: async (viewer, { start, end, clusterId }, models): Promise<Ratio> => {
    // Auditors get the rate of the part of the period that their permit covers.
    const permitted = await scopeFor(viewer, { clusterId: clusterId ?? null }, models);
    const from = permitted.start ? latest(start, permitted.start) : start;
    const until = momentFor(viewer, { asOf: end })!;
    const members = clusterId && (await models.directory.enterprises(wholeList, { clusterId })).entries;
    const among = members ? members.map(({ id }) => id) : undefined;
    return (await models.indicators.participationRate({ from, until }, among)).figure;
  },
});

export const savings = defineField('Query', 'savings', {
  description: 'What acting together saved, by basis.',
  type: [savingsShape],
  args: ScopeArgs,
  cost: 400,
  waitsFor,
  answer: async (viewer, args, models) => {
    const scope = await scopeFor(viewer, args, models);
    const { figure, ...time } = await models.indicators.savings(scope, momentFor(viewer, args));
    const { formulaVersion } = savingsIndicator;
    return figure.map((one) => ({ ...one, ...time, formulaVersion }));
  },
});

const maxMonths = 36;

@ArgsType()
class MonthsArgs extends SubjectArgs {
  @Arg(DateTime, 'A time in the first month.')
  start!: Instant;

  @Arg(DateTime, 'The end of the last month, exclusive. At most three years after the first month.')
  end!: Instant;
}

const monthFiguresShape = defineDocument(
  'MonthFigures',
  'The figures at the end of a month, by everything that had been recorded until then.',
  {
    asOf: described(instantSchema, 'The month’s end, or that of the period within it.'),
    participation: described(participationShape, 'Who had taken part, and how far.'),
    // One entry for each basis, class and currency.
    savings: described(Type.Array(savingsShape), 'What had been saved, by basis.'),
    reliability: nullable(
      reliabilityShape,
      'How well the enterprise had kept its commitments, by today’s rules. Null unless the figures are about all of one enterprise’s joint actions.',
    ),
  },
);

/** The figures at the end of each month of a period, in the association's time zone. @throws Fault */
export const figuresByMonth = defineField('Query', 'figuresByMonth', {
  description:
    'Participation and savings month by month, of an enterprise, a joint action, a cluster or of all, and the reliability of an enterprise. The difference between two months is what the later one added.',
  type: [monthFiguresShape],
  args: MonthsArgs,
  cost: 2_000,
  waitsFor,
  answer: async (viewer, { start, end, ...asked }, models) => {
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

@ArgsType()
class SavingsArgs {
  @OptionalArg(
    ID,
    'The member. Absent for all members or, if the viewer may not see totals, for the viewer’s own enterprise.',
  )
  enterpriseId?: string | null;
}

/**
 * The savings of one enterprise in one joint action, or the viewer's own if none is named. Null for viewers who may not
 * see them.
 */
export const savingsInAction = defineField(JointAction, 'savings', {
  description: 'The savings of one member or of all, by basis. Null if the viewer may not see them.',
  type: [savingsShape],
  nullable: true,
  args: SavingsArgs,
  cost: 50,
  waitsFor,
  answer: async (viewer, { id: actionId, ...asked }, models) => {
    if (!asked.enterpriseId && viewer.seesTotals) return savings.answer(viewer, { actionId }, models);
    const enterpriseId = asked.enterpriseId ?? (await viewer.ownEnterprises(models.directory))[0];
    if (!enterpriseId || !(await viewer.sees(enterpriseId))) return null;
    return savings.answer(viewer, { actionId, enterpriseId }, models);
  },
});

@ArgsType()
class ReliabilityArgs {
  @Arg(ID, 'The enterprise, as the register lists it.')
  enterpriseId!: string;

  @OptionalArg(
    DateTime,
    'The time for which the figure is computed, by what had been recorded until then. Absent for now.',
  )
  asOf?: Instant | null;
}

export const reliability = defineField('Query', 'reliability', {
  description: 'How well an enterprise keeps its commitments.',
  type: reliabilityShape,
  args: ReliabilityArgs,
  cost: 100,
  waitsFor,
  answer: async (viewer, { enterpriseId, asOf }, models): Promise<Reliability & LogTime> => {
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
export const participationIn = defineField(JointAction, 'participation', {
  description: 'The participation in it, step by step. Null if the viewer may not see totals.',
  type: participationShape,
  nullable: true,
  cost: 50,
  waitsFor,
  answer: async (viewer, { id: actionId }, models) =>
    viewer.seesTotals ? participation.answer(viewer, { actionId }, models) : null,
});
