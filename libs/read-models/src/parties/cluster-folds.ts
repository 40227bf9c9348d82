// Keeps the directory's clusters up to date, with their plans, trainings, partners and the reports of their firms.
import { readinessOf, type ClusterEvent, type FirmReportEvent } from '@jointly/domain';
import type { Recorded, Change } from '@jointly/projections';
import { withSealPlaces, type FoldsInto } from '../documents';
import type { ClusterDocument } from './cluster-documents';
import type { DirectoryTables } from './tables';

const updateCluster = (
  { data }: Recorded<Extract<ClusterEvent, { data: { clusterId: string } }>>,
  { clusters }: DirectoryTables,
  change: Change<ClusterDocument>,
): void => clusters.update(data.clusterId, change);

/** Stores a firm's report. One that comes after the publishing of its year's totals in the log is ignored. */
function noteReport({ type, data }: Recorded<FirmReportEvent>, { clusters, firmReports }: DirectoryTables): void {
  const { consent: _, ...report } = data;
  const { clusterId, enterpriseId, year } = report;
  if (clusters.getOrThrow(clusterId).publishedYears.includes(year)) return;
  const isWithdrawn = type === 'FirmReportWithdrawn';
  firmReports.put([enterpriseId, String(year)], { practices: [], ...report, isWithdrawn });
}

const endReadiness = (
  event: Recorded<Extract<ClusterEvent, { type: `ClusterReadiness${string}` }>>,
  tables: DirectoryTables,
): void =>
  updateCluster(event, tables, ({ ready }) => ({
    ready: ready.filter((one) => readinessOf(one) !== readinessOf(event.data)),
  }));

export const clusterFolds: FoldsInto<
  DirectoryTables,
  Exclude<ClusterEvent, { type: 'TitleCorrected' }> | FirmReportEvent
> = {
  ClusterCreated: ({ data: { clusterId: id, ...cluster }, occurredAt, sequence }, { clusters }) =>
    clusters.put(id, {
      id,
      ...cluster,
      stageChangedAt: occurredAt,
      since: sequence,
      stageEvidence: null,
      proposedStage: null,
      study: null,
      plans: [],
      figures: [],
      bodies: [],
      minutes: [],
      duties: [],
      ready: [],
      twins: [],
      publishedYears: [],
    }),
  ClusterStageProposed: (event, tables) => {
    const { to, evidence } = withSealPlaces(event.data, event);
    updateCluster(event, tables, { proposedStage: to, proposedEvidence: evidence });
  },
  ClusterStageChanged: (event, tables) =>
    updateCluster(event, tables, ({ proposedEvidence = null }) => ({
      stage: event.data.to,
      stageChangedAt: event.occurredAt,
      proposedStage: null,
      // Only a stage that was proposed has evidence.
      stageEvidence: event.data.stageId === undefined ? null : proposedEvidence,
    })),
  ClusterStageRejected: (event, tables) => updateCluster(event, tables, { proposedStage: null }),
  ClusterStudied: (event, tables) => {
    const { clusterId: _, ...study } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ firstStudiedAt = event.occurredAt }) => ({
      firstStudiedAt,
      study: { ...study, studiedAt: event.occurredAt },
    }));
  },
  ClusterPlanAdopted: (event, tables) => {
    const { clusterId: _, ...plan } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ plans }) => ({ plans: [...plans, { ...plan, adoptedAt: event.occurredAt }] }));
  },
  ClusterFigureReported: (event, tables) => {
    const { clusterId: _, figureId: id, ...figure } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ figures }) => ({ figures: [...figures, { id, ...figure }] }));
  },
  ClusterFigureVoided: (event, tables) =>
    updateCluster(event, tables, ({ figures }) => ({
      figures: figures.filter(({ id }) => id !== event.data.figureId),
    })),
  ClusterBodySeated: (event, tables) => {
    const { clusterId: _, ...seatedBody } = withSealPlaces(event.data, event);
    const newBodies = seatedBody.seats.length > 0 ? [seatedBody] : [];
    updateCluster(event, tables, ({ bodies }) => ({
      bodies: [...bodies.filter(({ body }) => body !== seatedBody.body), ...newBodies],
    }));
  },
  ClusterMinutesRecorded: (event, tables) => {
    const { clusterId: _, minutesId: id, ...newMinutes } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ minutes }) => ({ minutes: [...minutes, { id, ...newMinutes }] }));
  },
  ClusterMinutesVoided: (event, tables) =>
    updateCluster(event, tables, ({ minutes }) => ({
      minutes: minutes.filter(({ id }) => id !== event.data.minutesId),
    })),
  ClusterDutyAgreed: (event, tables) => {
    const { clusterId: _, dutyId: id, ...duty } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ duties }) => ({ duties: [...duties, { id, ...duty, outcome: 'OPEN' }] }));
  },
  ClusterDutySettled: (event, tables) => {
    const { clusterId: _, dutyId, ...settled } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ duties }) => ({
      duties: duties.map((one) => (one.id === dutyId ? { ...one, ...settled } : one)),
    }));
  },
  ClusterReadinessStated: (event, tables) => {
    const { activity, enterpriseId } = event.data;
    updateCluster(event, tables, ({ ready }) => ({ ready: [...ready, { activity, enterpriseId }] }));
  },
  ClusterReadinessWithdrawn: endReadiness,
  ClusterReadinessLapsed: endReadiness,
  TrainingRecorded: (event, { trainings }) => {
    const { trainingId: id, ...training } = withSealPlaces(event.data, event);
    trainings.put(id, { id, ...training });
  },
  TrainingCorrected: (event, { trainings }) => {
    const { trainingId: id, ...training } = withSealPlaces(event.data, event);
    trainings.put(id, { id, evidence: trainings.getOrThrow(id).evidence, ...training });
  },
  TrainingRemoved: ({ data }, { trainings }) => trainings.update(data.trainingId, { isRemoved: true }),
  ClusterTwinned: (event, tables) => {
    const { twinId: id, name, territory } = event.data;
    updateCluster(event, tables, ({ twins }) => ({ twins: [...twins, { id, name, territory, results: [] }] }));
  },
  TwinningResultRecorded: (event, tables) => {
    const { clusterId: _, twinId, resultId: id, ...result } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ twins }) => ({
      twins: twins.map((one) => (one.id === twinId ? { ...one, results: [...one.results, { id, ...result }] } : one)),
    }));
  },
  TwinningRecordRemoved: (event, tables) => {
    const stays = ({ id }: { readonly id: string }): boolean => id !== event.data.twinningId;
    updateCluster(event, tables, ({ twins }) => ({
      twins: twins.filter(stays).map((one) => ({ ...one, results: one.results.filter(stays) })),
    }));
  },
  FirmFiguresReported: noteReport,
  FirmReportWithdrawn: noteReport,
  FirmTotalsPublished: (event, tables) =>
    updateCluster(event, tables, ({ publishedYears }) => ({ publishedYears: [...publishedYears, event.data.year] })),
};
