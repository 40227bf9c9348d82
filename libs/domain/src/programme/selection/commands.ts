// An association's programme supports some of its clusters. The steering committee sets weighted criteria, and marks
// each candidate cluster by them. It then chooses among the ranked candidates, and adopts a strategy for the clusters.
import {
  accept,
  described,
  optional,
  orThrow,
  recordAs,
  streamId,
  type Aggregate,
  type AssociationId,
  type Policy,
  type Refusal,
  type StreamState,
} from '@jointly/kernel';
import { roleRefusal, type AssociationLookups } from '../../authority';
import { withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { clusterIdSchema, reasonSchema } from '../../framework/schemas';
import { clusterStream } from '../../framework/streams';
import { evidenceSchema } from '../../parts/evidence';
import { plannerRoles } from '../plan/commands';
import { refusal } from '../refusals';
import type { ClusterState } from '../state';
import {
  clusterIdsSchema,
  criteriaSchema,
  evolveProgramme,
  marksSchema,
  maxClusters,
  rankCandidates,
  strategyFields,
  type Programme,
  type ProgrammeEvent,
} from './events';
import { commandsIn } from '../../framework/commands-in';

export const programmeStream = (association: AssociationId) => streamId('programme', association, 'main');

type Lookups = AssociationLookups & Readonly<Record<string, StreamState>>;

interface NamesClusters {
  readonly clusterId?: string;
  readonly clusterIds?: readonly string[];
}

const namedClusterIds = ({ clusterId, clusterIds = [] }: NamesClusters) => (clusterId ? [clusterId] : clusterIds);

const namedClustersExist: Policy<NamesClusters, Programme, Lookups> = ({ data }, _programme, known) => {
  const getCluster = (id: string) => orThrow(known[`cluster ${id}`], 'the lookup of a cluster').state as ClusterState;
  return namedClusterIds(data).some((id) => getCluster(id).status === 'ABSENT') ? noSuch('cluster') : undefined;
};

/** Defines a command on the programme. It concerns all clusters, so a role that is limited to some is not enough. */
const { command: programmeCommand } = commandsIn<Programme, ProgrammeEvent, Lookups, NamesClusters>({
  stream: ({ association }) => programmeStream(association),
  lookups: ({ association, data }) => ({
    ...Object.fromEntries(namedClusterIds(data).map((id) => [`cluster ${id}`, clusterStream(association, id)])),
    ...withAssociation({ association, data }),
  }),
  allowed: [
    (command, _programme, { association }) => roleRefusal(association.state, command, plannerRoles),
    namedClustersExist,
  ],
});

function repeatedNameRefusal(names: readonly string[], field: string): Refusal | undefined {
  const repeatedName = names.find((name, index) => names.indexOf(name) < index);
  return repeatedName === undefined ? undefined : refusal('NAME_REPEATED', { name: repeatedName, field });
}

export const SetSelectionCriteria = programmeCommand({
  type: 'SetSelectionCriteria',
  description:
    'A coordinator, a development agent or the commission records the steering committee’s criteria for choosing clusters. Marks stay with the criteria that keep their names. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: { criteria: criteriaSchema },
  rules: [
    ({ data }) =>
      repeatedNameRefusal(
        data.criteria.map(({ name }) => name),
        'criteria',
      ),
  ],
  decide: recordAs('SelectionCriteriaSet'),
});

export const MarkCandidate = programmeCommand({
  type: 'MarkCandidate',
  description:
    'A cluster gets its marks as a candidate, each with a source. They replace its earlier marks. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: { clusterId: clusterIdSchema, marks: marksSchema },
  rules: [
    ({ data: { clusterId, marks } }, { criteria, candidates }) => {
      const criterionNames = criteria.map(({ name }) => name);
      const markedNames = marks.map(({ criterion }) => criterion);
      if (markedNames.some((name) => !criterionNames.includes(name))) return noSuch('criterion', 'marks');
      const otherCandidates = candidates.filter((candidate) => candidate.clusterId !== clusterId);
      if (otherCandidates.length >= maxClusters) return refusal('TOO_MANY_CANDIDATES', { most: maxClusters });
      return repeatedNameRefusal(markedNames, 'marks');
    },
  ],
  decide: recordAs('CandidateMarked'),
});

export const SelectClusters = programmeCommand({
  type: 'SelectClusters',
  description:
    'The steering committee’s choice among the candidates is recorded, with the ranking. It replaces the earlier choice. The diagnostic of each chosen cluster becomes a task. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    clusterIds: described(clusterIdsSchema, 'The chosen candidates. Empty to take the choice back.'),
    reason: optional(reasonSchema, 'Why the choice departs from the ranking. Required if it does.'),
    evidence: described(evidenceSchema, 'The signed minutes.'),
  },
  rules: [
    ({ data: { clusterIds, reason } }, programme) => {
      const ranking = rankCandidates(programme);
      const chosenCandidates = ranking.filter(({ clusterId }) => clusterIds.includes(clusterId));
      if (chosenCandidates.length < clusterIds.length) return noSuch('candidate', 'clusterIds');
      if (chosenCandidates.length === 0) return undefined;
      // `missing` lists the criteria for which a candidate has no mark.
      const [criterion] = ranking.flatMap(({ missing }) => missing);
      if (criterion !== undefined) return refusal('MARKS_MISSING', { criterion });
      // Rank 1 is the best.
      const worstChosenRank = Math.max(...chosenCandidates.map(({ rank }) => rank));
      const isPassedOver = ranking.some(
        (candidate) => !chosenCandidates.includes(candidate) && candidate.rank < worstChosenRank,
      );
      return isPassedOver && !reason ? refusal('DEPARTS_FROM_RANKING') : undefined;
    },
  ],
  decide({ data }, programme) {
    const ranking = rankCandidates(programme).map(({ clusterId, score }) => ({ clusterId, score }));
    return accept({ type: 'ClustersSelected', data: { ...data, programmeId: 'programme', ranking } });
  },
});

export const AdoptProgrammeStrategy = programmeCommand({
  type: 'AdoptProgrammeStrategy',
  description:
    'A strategy for several clusters is recorded, with targets that add up their figures. It replaces the previous one. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: strategyFields,
  rules: [
    // 'KEPT' is the percentage of obligations that members met, and percentages of clusters can't be added up.
    ({ data }) =>
      data.targets.some(({ indicator }) => indicator === 'KEPT') ? refusal('CANNOT_BE_ADDED_UP') : undefined,
  ],
  decide: recordAs('ProgrammeStrategyAdopted'),
});

export const programme: Aggregate<Programme, ProgrammeEvent> = {
  category: 'programme',
  initial: { criteria: [], candidates: [] },
  evolve: evolveProgramme,
  commands: [SetSelectionCriteria, MarkCandidate, SelectClusters, AdoptProgrammeStrategy],
};
