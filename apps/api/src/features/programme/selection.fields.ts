// The API of the association's programme over many clusters: their selection, and the strategy.
import { Type, type Static } from '@sinclair/typebox';
import {
  clusterIdsSchema,
  criteriaSchema,
  idSchema,
  marksSchema,
  maxClusters,
  programmeStream,
  programmeTargetSchema,
  rankCandidates,
  recordedAtSchema,
  strategyFields,
  type Programme,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { sumBy } from 'es-toolkit';
import { Decimal, described, nullable, optional, quantityValueSchema } from '@jointly/kernel';
import { defineDocument, evidence, sealedText, withSealPlaces } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { withoutWithheld } from './withheld-actions';
import { visibleFiguresAt } from './agency';
import type { ClusterFigures, Figure, FindFigure } from './figures';
import { ByQuarterArgs, onlyWholeSumsDescription } from './period.args';
import { followsCluster } from './quarters';
import { basisFields, targetResults } from './programme.fields';
import { findClusterScope } from './cluster-actions';

const rankFields = {
  clusterId: described(idSchema, 'The cluster, as `clusters` lists it.'),
  score: described(quantityValueSchema, 'The weighted average of its marks, from 0 to 10, with two decimals.'),
};

const candidateShape = defineDocument('Candidate', 'A cluster that may be chosen for support.', {
  ...rankFields,
  marks: described(marksSchema, 'Its marks by the present criteria. Those that are missing count as 0.'),
  rank: described(Type.Integer(), 'Its place, from 1. Candidates with the same score share one.'),
});

const selectionShape = defineDocument(
  'ClusterSelection',
  'How the steering committee chooses the clusters to support.',
  {
    criteria: criteriaSchema,
    candidates: described(Type.Array(candidateShape), 'The candidates by their present marks, the best first.'),
    decision: nullable(
      defineDocument('SelectionDecision', 'The choice of the steering committee.', {
        clusterIds: described(clusterIdsSchema, 'The chosen clusters.'),
        ranking: described(
          Type.Array(defineDocument('RecordedRank', 'A candidate as it stood when the choice was made.', rankFields)),
          'The ranking that was recorded with it, the best first. Later marks and criteria don’t change it.',
        ),
        decidedAt: recordedAtSchema,
        reason: optional(sealedText, 'Why it departs from the ranking. Null if none was given.'),
        evidence: described(evidence, 'The signed minutes.'),
      }),
      'The latest choice. Null before there is one.',
    ),
  },
);

const strategyShape = defineDocument('ProgrammeStrategy', 'What several clusters are to reach together.', {
  ...strategyFields,
  targets: described(
    Type.Array(
      defineDocument('ProgrammeTargetResult', 'A target of a strategy beside the figure so far.', {
        ...programmeTargetSchema.properties,
        ...basisFields,
        achieved: nullable(
          quantityValueSchema,
          'The sum of what its clusters have `achieved`, now or at the end of the strategy. Null if none has a figure, or if the saving of one is withheld.',
        ),
        reached: nullable(quantityValueSchema, 'The same sum of what its clusters have `reached`.'),
      }),
    ),
    'Its targets, with the sums so far.',
  ),
});

export const loadProgramme = async ({ association, load }: ReadModels): Promise<Programme> =>
  (await load<Programme>(programmeStream(association))).state;

export const selection = defineField('Query', 'clusterSelection', {
  description:
    'The criteria, the ranking of candidates and the choice among them. Null without a role over all clusters.',
  type: selectionShape,
  cost: 100,
  waitsFor: [],
  async answer(viewer, _args, models) {
    // A role that is limited to some clusters does not show how the others do.
    if (!followsCluster(viewer)) return null;
    const programme = await loadProgramme(models);
    const { criteria, decision } = programme;
    // `withSealPlaces` notes at each encrypted field which event it comes from, so that the field can be decrypted.
    const shownDecision = decision && { ...withSealPlaces(decision.data, decision), decidedAt: decision.occurredAt };
    return { criteria, candidates: rankCandidates(programme), decision: shownDecision ?? null };
  },
});

function sumFigures(figures: readonly Figure[]): string | null {
  if (figures.some(({ isWithheld }) => isWithheld)) return null;
  const values = figures.flatMap(({ value }) => value ?? []);
  return values.length > 0 ? Decimal.sum(...values).toFixed() : null;
}

/** Adds up the clusters' figures for one target. `firms` and `members` are left out if they are zero. */
function sumOverClusters(target: Parameters<FindFigure>[0], clusters: readonly ClusterFigures[]) {
  const reached = clusters.map((cluster) => cluster.reached(target));
  const achieved = clusters.map((cluster) => cluster.achieved(target));
  const firms = sumBy(reached, (figure) => figure.firms ?? 0);
  const members = sumBy(reached, (figure) => figure.members ?? 0);
  return {
    achieved: sumFigures(achieved),
    reached: sumFigures(reached),
    ...(firms !== 0 && { firms }),
    ...(members !== 0 && { members }),
  };
}

class StrategyArgs extends ByQuarterArgs {
  @OptionalArg(Boolean, onlyWholeSumsDescription)
  onlyWholeSums?: boolean | null;
}

export const strategy = defineField('Query', 'programmeStrategy', {
  description:
    'The strategy for several clusters. Null if there is none, or if the viewer may not see totals of all clusters. With `byQuarter`, the role PROGRAMME gets the sums of its `Cluster.targets`.',
  type: strategyShape,
  args: StrategyArgs,
  cost: 10_000,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { byQuarter, onlyWholeSums }, models): Promise<Static<typeof strategyShape> | null> {
    const { strategy: adoptedStrategy } = await loadProgramme(models);
    const isVisible = byQuarter ? followsCluster(viewer) : viewer.seesTotals;
    if (!adoptedStrategy || !isVisible) return null;
    const { entries } = await models.directory.clusters({ first: maxClusters });
    // A strategy that names no clusters covers all of them.
    const coveredClusters =
      adoptedStrategy.clusterIds.length > 0 ? await models.directory.clustersById(adoptedStrategy.clusterIds) : entries;
    const end = adoptedStrategy.endsAt < models.clock.now() ? adoptedStrategy.endsAt : undefined;
    const figures: ClusterFigures[] = [];
    for (const cluster of coveredClusters) {
      const scope = await withoutWithheld(viewer, await findClusterScope(viewer, cluster.id, models), models);
      figures.push(await visibleFiguresAt(viewer, { onlyWholeSums }, cluster, scope, models, { end }));
    }
    const targets = adoptedStrategy.targets.map((target) => ({ ...target, ...sumOverClusters(target, figures) }));
    return { ...adoptedStrategy, targets };
  },
});
