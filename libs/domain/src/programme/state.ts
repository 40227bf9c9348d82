// The state of a cluster.
import { pick } from 'es-toolkit';
import { Map, Set } from 'immutable';
import type { DataOfType, EventOf, PersonId } from '@jointly/kernel';
import { evolveByType, unchanged } from '../framework/fold-table';
import type { TitleEvent } from '../party-states/entry/events';
import { collectEvents } from '../framework/collect';
import * as bodyEvents from './bodies/events';
import { FirmTotalsPublished } from './firm-reports/events';
import * as dutyEvents from './partners/duty-events';
import * as planEvents from './plan/events';
import { twinningEvents } from './partners/twinning-events';
import { ClusterStudied } from './plan/study';
import * as stageEvents from './events';
import type { ClusterStage } from './events';
import type { Absent } from '../framework/existing';
import * as trainingEvents from './trainings/events';

export const clusterEvents = collectEvents(
  stageEvents,
  [ClusterStudied],
  planEvents,
  trainingEvents,
  bodyEvents,
  dutyEvents,
  twinningEvents,
  [FirmTotalsPublished],
);

export type ClusterEvent = EventOf<typeof clusterEvents> | TitleEvent;

type Training = Pick<DataOfType<ClusterEvent, 'TrainingCorrected'>, 'trainingId' | 'guestIds' | 'trainerId'>;

export interface Cluster {
  readonly status: 'CREATED';
  readonly clusterId: string;
  readonly stage: ClusterStage;
  /** A change that waits for a second person. */
  readonly proposedStage?: { readonly stageId: string; readonly to: ClusterStage; readonly by: PersonId };
  /** Whether a second person ever confirmed its stage. Nobody can change it alone after that. */
  readonly isStageConfirmed?: boolean;
  /** The number of versions of its plan. */
  readonly plans: number;
  /** The ids of its figures, trainings, minutes, duties, twinnings and published years, without voided ones. */
  readonly records: Set<string>;
  /** The activities of its latest plan, by name. */
  readonly activities: readonly string[];
  /** The targets of its latest plan that have a reporter. Absent if no plan ever named a reporter. */
  readonly reporters?: readonly { readonly name: string; readonly reporterId: PersonId }[];
  // A new plan, a new study or a corrected training may leave values out. It takes them from the next three fields.
  readonly targets?: DataOfType<ClusterEvent, 'ClusterPlanAdopted'>['targets'];
  readonly study?: Pick<DataOfType<ClusterEvent, 'ClusterStudied'>, 'capacities' | 'demand'>;
  readonly trainings?: Map<string, Omit<Training, 'trainingId'>>;
  /** Which members would take part in which activities. Each entry is an enterprise's id and an activity's name. */
  readonly ready: Set<string>;
}

export type ClusterState = Absent | Cluster;

interface Readiness {
  readonly enterpriseId: string;
  readonly activity: string;
}
/** The entry of `ready` which says that this member would take part in this activity. */
export const toReadinessKey = ({ enterpriseId, activity }: Readiness): string => `${enterpriseId} ${activity}`;

/** The entry of `records` which says that the totals of this year are published. */
export const publishedYear = (year: number): string => `year_${year}`;

const withRecord = (cluster: Cluster, id: string): Cluster => ({ ...cluster, records: cluster.records.add(id) });
const withoutRecord = (cluster: Cluster, id: string): Cluster => ({ ...cluster, records: cluster.records.delete(id) });

function withTraining(cluster: Cluster, training: Training): Cluster {
  const trainings: Cluster['trainings'] = cluster.trainings ?? Map();
  return { ...cluster, trainings: trainings.set(training.trainingId, pick(training, ['guestIds', 'trainerId'])) };
}

export const evolveCluster = evolveByType<ClusterState, ClusterEvent>({
  ClusterCreated: {
    creates: ({ data: { clusterId, stage } }) => ({
      status: 'CREATED',
      clusterId,
      stage,
      plans: 0,
      activities: [],
      records: Set(),
      ready: Set(),
    }),
  },
  TitleCorrected: unchanged,
  TextEdited: unchanged,
  ClusterStageProposed: (cluster, { data: { stageId, to }, metadata }) => ({
    ...cluster,
    proposedStage: { stageId, to, by: metadata.actor },
  }),
  ClusterStageChanged: ({ proposedStage: _, ...cluster }, { data }) => ({
    ...cluster,
    stage: data.to,
    isStageConfirmed: cluster.isStageConfirmed || data.stageId !== undefined,
  }),
  ClusterStageRejected: ({ proposedStage: _, ...cluster }) => cluster,
  ClusterStudied: (cluster, { data }) => ({ ...cluster, study: pick(data, ['capacities', 'demand']) }),
  ClusterPlanAdopted: (cluster, { data: { version: plans, activities, targets } }) => {
    const reporters = targets.flatMap(({ name, reporterId }) => (reporterId ? { name, reporterId } : []));
    // `reporters` stays absent until a plan names one. From then on, each plan replaces it.
    const reportersField = (reporters.length > 0 || cluster.reporters) && { reporters };
    return { ...cluster, plans, targets, activities: activities.map(({ name }) => name), ...reportersField };
  },
  ClusterActivityMarked: unchanged,
  ClusterReadinessStated: (cluster, { data }) => ({ ...cluster, ready: cluster.ready.add(toReadinessKey(data)) }),
  ClusterReadinessWithdrawn: (cluster, { data }) => ({ ...cluster, ready: cluster.ready.delete(toReadinessKey(data)) }),
  ClusterReadinessLapsed: (cluster, { data }) => ({ ...cluster, ready: cluster.ready.delete(toReadinessKey(data)) }),
  ClusterDutyAgreed: (cluster, { data }) => withRecord(cluster, data.dutyId),
  ClusterDutySettled: unchanged,
  ClusterFigureReported: (cluster, { data }) => withRecord(cluster, data.figureId),
  ClusterFigureVoided: (cluster, { data }) => withoutRecord(cluster, data.figureId),
  ClusterBodySeated: unchanged,
  ClusterMinutesRecorded: (cluster, { data }) => withRecord(cluster, data.minutesId),
  ClusterMinutesVoided: (cluster, { data }) => withoutRecord(cluster, data.minutesId),
  TrainingRecorded: (cluster, { data }) => withTraining(withRecord(cluster, data.trainingId), data),
  TrainingCorrected: (cluster, { data }) => withTraining(cluster, data),
  TrainingRemoved: (cluster, { data }) => withoutRecord(cluster, data.trainingId),
  ClusterTwinned: (cluster, { data }) => withRecord(cluster, data.twinId),
  TwinningResultRecorded: (cluster, { data }) => withRecord(cluster, data.resultId),
  TwinningRecordRemoved: (cluster, { data }) => withoutRecord(cluster, data.twinningId),
  FirmTotalsPublished: (cluster, { data }) => withRecord(cluster, publishedYear(data.year)),
});
