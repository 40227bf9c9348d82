// An association's programme over many clusters: which of them it supports, and what they are to reach together.
import { Type, type Static } from '@sinclair/typebox';
import { sortBy, sumBy } from 'es-toolkit';
import {
  Decimal,
  defineEvent,
  described,
  named,
  optional,
  personal,
  quantityValueSchema,
  type EventOf,
  type RecordedEvent,
} from '@jointly/kernel';
import {
  clusterIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  objectSchema,
  reasonSchema,
} from '../../framework/schemas';
import { evidenceAbout } from '../../parts/evidence';
import { clusterIndicatorSchema } from '../plan/events';

export const maxClusters = 100;

export const criteriaSchema = described(
  Type.Array(
    named(
      'SelectionCriterion',
      'A criterion by which clusters are chosen.',
      objectSchema({
        name: described(nameSchema, 'What is judged, such as potential for jobs.'),
        weight: described(integerBetween(1, 100), 'How much it counts beside the others, from 1 to 100.'),
      }),
    ),
    { maxItems: 20, default: [] },
  ),
  'The criteria of the steering committee.',
);

export const marksSchema = described(
  Type.Array(
    named(
      'SelectionMark',
      'How a candidate does by one criterion.',
      objectSchema({
        criterion: described(nameSchema, 'The criterion, by its name.'),
        mark: described(integerBetween(0, 10), 'From 0 to 10, which is best.'),
        source: described(nameSchema, 'What the mark rests on, such as a census. Name no person.'),
      }),
    ),
    { maxItems: 20, default: [] },
  ),
  'The marks of the candidate. Empty if it is no candidate any more.',
);

export const clusterIdsSchema = Type.Array(idSchema, { maxItems: maxClusters, uniqueItems: true, default: [] });

export const programmeTargetSchema = named(
  'ProgrammeTarget',
  'A figure that the clusters of a programme are to reach together.',
  objectSchema({
    name: described(nameSchema, 'What is counted, such as jobs.'),
    indicator: optional(
      clusterIndicatorSchema,
      'How it is computed. Absent to add up what clusters report under this name.',
    ),
    value: described(quantityValueSchema, 'The sum to reach by the end of the strategy.'),
  }),
);

export const strategyFields = {
  title: described(nameSchema, 'The name of the strategy.'),
  endsAt: described(instantSchema, 'By when its targets are to be reached, exclusive.'),
  clusterIds: described(clusterIdsSchema, 'The clusters that it covers. Empty for all of the association.'),
  targets: described(
    Type.Array(programmeTargetSchema, { maxItems: 30, default: [] }),
    'Its own targets, which add up the figures of its clusters.',
  ),
};

const rankSchema = objectSchema({ clusterId: idSchema, score: Type.String() });

/** The reason and the address of the minutes are encrypted with the key that `programmeId` names. */
const ClustersSelected = defineEvent(
  'ClustersSelected',
  'The steering committee chose the clusters to support. It replaces its earlier decision.',
  {
    programmeId: idSchema,
    clusterIds: clusterIdsSchema,
    ranking: listSchema(rankSchema, maxClusters),
    reason: optional(personal(reasonSchema, 'programmeId')),
    evidence: evidenceAbout('programmeId'),
  },
);

const StrategyAdopted = defineEvent(
  'ProgrammeStrategyAdopted',
  'A strategy for several clusters was adopted. It replaces the previous one.',
  strategyFields,
);

export const programmeEvents = [
  defineEvent('SelectionCriteriaSet', 'The criteria for choosing clusters were named, with their weights.', {
    criteria: criteriaSchema,
  }),
  defineEvent('CandidateMarked', 'A cluster got its marks as a candidate. They replace its earlier ones.', {
    clusterId: clusterIdSchema,
    marks: marksSchema,
  }),
  ClustersSelected,
  StrategyAdopted,
] as const;
export type ProgrammeEvent = EventOf<typeof programmeEvents>;

export interface Programme {
  readonly criteria: Static<typeof criteriaSchema>;
  readonly candidates: readonly { readonly clusterId: string; readonly marks: Static<typeof marksSchema> }[];
  readonly decision?: RecordedEvent<EventOf<typeof ClustersSelected>>;
  readonly strategy?: EventOf<typeof StrategyAdopted>['data'];
}

export function evolveProgramme(programme: Programme, event: RecordedEvent<ProgrammeEvent>): Programme {
  switch (event.type) {
    case 'SelectionCriteriaSet':
      return { ...programme, criteria: event.data.criteria };
    case 'CandidateMarked': {
      const otherCandidates = programme.candidates.filter(({ clusterId }) => clusterId !== event.data.clusterId);
      return {
        ...programme,
        candidates: event.data.marks.length > 0 ? [...otherCandidates, event.data] : otherCandidates,
      };
    }
    case 'ClustersSelected':
      return { ...programme, decision: event };
    case 'ProgrammeStrategyAdopted':
      return { ...programme, strategy: event.data };
  }
}

/**
 * A candidate's score is the weighted average of its marks. A missing mark counts as 0. The marks 8 and 4 with the
 * weights 3 and 1 give 28 points, and a score of 28 / 4 = 7.
 */
function scoreCandidate(candidate: Programme['candidates'][number], criteria: Programme['criteria']) {
  const findMark = (name: string) => candidate.marks.find(({ criterion }) => criterion === name);
  const marks = criteria.flatMap(({ name }) => findMark(name) ?? []);
  const missing = criteria.map(({ name }) => name).filter((name) => !findMark(name));
  const points = sumBy(criteria, ({ name, weight }) => weight * (findMark(name)?.mark ?? 0));
  const totalWeight = sumBy(criteria, ({ weight }) => weight);
  const score = new Decimal(points).div(totalWeight || 1).toFixed(2);
  return { clusterId: candidate.clusterId, marks, missing, points, score };
}

/** The candidates with their scores, the best first. Candidates with equal points share a rank. */
export function rankCandidates({ criteria, candidates }: Programme) {
  const scoredCandidates = candidates.map((candidate) => scoreCandidate(candidate, criteria));
  const rankedCandidates = scoredCandidates.map((candidate) => {
    const betterCandidates = scoredCandidates.filter(({ points }) => points > candidate.points);
    return { ...candidate, rank: 1 + betterCandidates.length };
  });
  return sortBy(rankedCandidates, ['rank']);
}
