// Figures about participation, savings and reliability, for viewers who may see them.
// `within` gives a person's rights in one joint action or cluster. `visibleFigure` removes the figures of single
// members if the viewer may not see them. `hasIncompleteSums` says which joint actions are withheld.
import { Type } from '@sinclair/typebox';
import { ID } from '@nestjs/graphql';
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
import { idsOf, latest, orThrow, type EnterpriseId, type Instant } from '@jointly/kernel';
import { directory, facts, wholeList, type LogTime } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { JointAction } from '../../core/graphql/types/interfaces';
import { DateTime } from '../../core/graphql/types/scalars';
import { jointActions } from '../joint-actions/joint-action.fields';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { listClusterActions } from '../programme/cluster-actions';
import { limitToPermit, permittedMoment, requireScope, requireWholeRecord, visibleFigure } from './permitted-scope';
import { ScopeArgs } from './scope.args';
import { listWithheldActions, withoutWithheld } from '../programme/withheld-actions';

const waitsFor = [facts, directory, ...jointActions.waitsFor];

export const participation = defineField('Query', 'participation', {
  description:
    'How members answered invitations to joint actions. Use `results` instead to show how many members took part.',
  type: participationShape,
  args: ScopeArgs,
  cost: 300,
  waitsFor,
  async answer(person, args, models): Promise<Participation & LogTime> {
    const viewer = await person.within(args.actionId ?? '');
    const scope = await requireScope(viewer, args, models);
    const asOf = permittedMoment(viewer, args);
    // `logTime` names the last event that the figure includes, and when it was recorded.
    const { figure, ...logTime } = await models.indicators.participation(scope, asOf);
    return visibleFigure(viewer, scope, { ...figure, ...logTime });
  },
});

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
    'The participation rate: members that met an obligation or took part in a recorded action in a period, of those that were members for long enough in it.',
  type: ratioShape,
  args: RateArgs,
  cost: 300,
  waitsFor,
  async answer(viewer, { start, end, clusterId }, models): Promise<Ratio> {
    // Auditors get the rate of the part of the period that their permit covers.
    const permittedScope = await requireScope(viewer, { clusterId: clusterId ?? null }, models);
    const from = permittedScope.start ? latest(start, permittedScope.start) : start;
    const until = limitToPermit(viewer, end);
    const clusterMembers = clusterId ? await models.directory.enterprises(wholeList, { clusterId }) : undefined;
    // Without a list of ids, all members are counted.
    const memberIds = clusterMembers ? idsOf(clusterMembers.entries) : undefined;
    return models.periods.participationRate({ from, until }, memberIds);
  },
});

export const savings = defineField('Query', 'savings', {
  description:
    'What acting together saved, by basis and stage, as the joint actions billed it. The entries can’t be added up. Use `results` instead to show how much was saved: it has the total, after disputes and write-offs. See also `hasIncompleteSums`.',
  type: [savingsShape],
  args: ScopeArgs,
  cost: 400,
  waitsFor,
  async answer(person, args, models) {
    const viewer = await person.within(args.actionId ?? '');
    const scope = await withoutWithheld(viewer, await requireScope(viewer, args, models), models);
    const { figure, ...logTime } = await models.indicators.savings(scope, permittedMoment(viewer, args));
    const { formulaVersion } = savingsIndicator;
    return figure.map((saving) => ({ ...saving, ...logTime, formulaVersion }));
  },
});

export class SavingsArgs {
  @OptionalArg(
    ID,
    'The member. Absent for all members or, if the viewer may not see totals, for the viewer’s own enterprise.',
  )
  enterpriseId?: string | null;
}

/**
 * Returns the savings of one enterprise in a joint action. If no enterprise is named, a viewer who may see totals gets
 * the savings of all members, and another viewer gets the savings of the viewer's own enterprise.
 */
export const savingsInAction = defineField(JointAction, 'savings', {
  description: 'The savings of one member or of all, by basis. Null if the viewer may not see them.',
  type: [savingsShape],
  nullable: true,
  args: SavingsArgs,
  cost: 50,
  waitsFor,
  async answer(viewer, { id: actionId, ...args }, models) {
    if (!args.enterpriseId && viewer.seesTotals) return savings.answer(viewer, { actionId }, models);
    const enterpriseId = args.enterpriseId ?? (await viewer.ownEnterprises())[0];
    if (!enterpriseId || !(await viewer.sees(enterpriseId))) return null;
    return savings.answer(viewer, { actionId, enterpriseId }, models);
  },
});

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
  description:
    'The measure of trust: how well an enterprise keeps its commitments, weighed by amount and age. Use `results` instead to show how many commitments were kept. An auditor needs a permit for all joint actions and all times.',
  type: reliabilityShape,
  args: ReliabilityArgs,
  cost: 100,
  waitsFor,
  async answer(viewer, { enterpriseId, asOf }, models): Promise<Reliability & LogTime> {
    await requireWholeRecord(viewer, enterpriseId, models);
    if (asOf) {
      const [pastFigure] = await models.records.overTime(enterpriseId as EnterpriseId, [asOf]);
      return orThrow(pastFigure, 'the reliability at the requested time');
    }
    const { figure, ...logTime } = await models.indicators.reliability(
      enterpriseId as EnterpriseId,
      models.clock.now(),
    );
    return { ...figure, ...logTime };
  },
});

/** GraphiQL searches only names, so a description alone would not lead anybody from "trust" to `reliability`. */
export const trust = defineField('Query', 'trust', {
  description:
    'Another name for `reliability`, which is how Jointly measures trust in an enterprise. For the trust in all members, read `kept` in `results`.',
  type: reliabilityShape,
  args: ReliabilityArgs,
  cost: 100,
  waitsFor,
  answer: reliability.answer,
});

export const record = defineQuery({
  waitsFor,
  async answer(viewer, { enterpriseId }: { readonly enterpriseId: string }, models) {
    await viewer.mustSee(enterpriseId);
    return models.records.record(enterpriseId as EnterpriseId);
  },
});

export const participationInAction = defineField(JointAction, 'participation', {
  description: 'The participation in it, step by step. Null if the viewer may not see totals.',
  type: participationShape,
  nullable: true,
  cost: 50,
  waitsFor,
  answer: async (viewer, { id: actionId }, models) =>
    viewer.seesTotals ? participation.answer(viewer, { actionId }, models) : null,
});

class ClusterArgs {
  @OptionalArg(ID, 'Only the sums of this cluster.')
  clusterId?: string | null;
}

export const hasIncompleteSums = defineField('Query', 'hasIncompleteSums', {
  description:
    'Whether the viewer’s sums leave out joint actions of one or two members. They do for an officer who sees only totals and acts for an enterprise. A saving can then be too low or too high. This affects `savings`, also by month, `programmeStrategy`, and a cluster’s `targets`, `months` and `results`.',
  type: Type.Boolean(),
  args: ClusterArgs,
  cost: 400,
  waitsFor,
  async answer(person, { clusterId }, models): Promise<boolean> {
    const viewer = await person.within(clusterId ?? '');
    const withheldIds = await listWithheldActions(viewer, models);
    if (!clusterId || withheldIds.length === 0) return withheldIds.length > 0;
    return (await listClusterActions(viewer, clusterId, models)).some((id) => withheldIds.includes(id));
  },
});
