// Keeps the directory's clusters up to date, with their plans, trainings, partners and the reports of their firms.
import { toReadinessKey, type ClusterEvent, type FirmReportEvent } from '@jointly/domain';
import type { Recorded, Change } from '@jointly/projections';
import { dataWithSealPlaces, withChangesWhere, changeFolds, type FoldsInto } from '../documents';
import type { ClusterDocument } from './cluster-documents';
import type { DirectoryTables } from './tables';

const updateCluster = (
  { data }: Recorded<Extract<ClusterEvent, { data: { clusterId: string } }>>,
  { clusters }: DirectoryTables,
  change: Change<ClusterDocument>,
): void => clusters.update(data.clusterId, change);

/** Stores a firm's report. The report is ignored if the totals of its year are published already. */
function noteReport({ type, data }: Recorded<FirmReportEvent>, { clusters, firmReports }: DirectoryTables): void {
  const { consent: _, ...report } = data;
  const { clusterId, enterpriseId, year } = report;
  if (clusters.getOrThrow(clusterId).publishedYears.includes(year)) return;
  const isWithdrawn = type === 'FirmReportWithdrawn';
  firmReports.put([enterpriseId, String(year)], { practices: [], ...report, isWithdrawn });
}

/** Removes a member's statement that it is ready to take part in an activity of the plan. */
const withoutReadiness = (
  { data }: Extract<ClusterEvent, { type: `ClusterReadiness${string}` }>,
  { ready }: ClusterDocument,
) => ({ ready: ready.filter((readiness) => toReadinessKey(readiness) !== toReadinessKey(data)) });

export const clusterFolds: FoldsInto<
  DirectoryTables,
  Exclude<ClusterEvent, { type: 'TitleCorrected' | 'TextEdited' }> | FirmReportEvent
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
  TrainingRecorded: (event, { trainings }) => {
    const { trainingId: id, ...training } = dataWithSealPlaces(event);
    trainings.put(id, { id, ...training });
  },
  TrainingCorrected: (event, { trainings }) => {
    const { trainingId: id, ...training } = dataWithSealPlaces(event);
    trainings.put(id, { id, evidence: trainings.getOrThrow(id).evidence, ...training });
  },
  TrainingRemoved: ({ data }, { trainings }) => trainings.update(data.trainingId, { isRemoved: true }),
  FirmFiguresReported: noteReport,
  FirmReportWithdrawn: noteReport,
  ...changeFolds(updateCluster)({
    ClusterStageProposed: (event) => {
      const { to, evidence } = dataWithSealPlaces(event);
      return { proposedStage: to, proposedEvidence: evidence };
    },
    ClusterStageChanged: (event, { proposedEvidence = null }) => ({
      stage: event.data.to,
      stageChangedAt: event.occurredAt,
      proposedStage: null,
      // Only a stage that was proposed has evidence.
      stageEvidence: event.data.stageId === undefined ? null : proposedEvidence,
    }),
    ClusterStageRejected: () => ({ proposedStage: null }),
    ClusterStudied: (event, { firstStudiedAt = event.occurredAt }) => {
      const { clusterId: _, ...study } = dataWithSealPlaces(event);
      return {
        firstStudiedAt,
        study: { ...study, studiedAt: event.occurredAt },
      };
    },
    ClusterPlanAdopted: (event, { plans }) => {
      const { clusterId: _, ...plan } = dataWithSealPlaces(event);
      return { plans: [...plans, { ...plan, adoptedAt: event.occurredAt }] };
    },
    ClusterActivityMarked: ({ data: { activity, status, happenedAt } }, { activityMarks = [] }) => {
      // A mark that repeats the activity's status corrects the time of the mark before it.
      const previous = activityMarks.findLast((mark) => mark.activity === activity);
      const keptMarks = activityMarks.filter((mark) => mark !== previous || mark.status !== status);
      return { activityMarks: [...keptMarks, { activity, status, happenedAt }] };
    },
    ClusterFigureReported: (event, { figures }) => {
      const { clusterId: _, figureId: id, ...figure } = dataWithSealPlaces(event);
      return { figures: [...figures, { id, ...figure }] };
    },
    ClusterFigureVoided: ({ data }, { figures }) => ({
      figures: figures.filter(({ id }) => id !== data.figureId),
    }),
    ClusterBodySeated: (event, { bodies }) => {
      const { clusterId: _, ...seatedBody } = dataWithSealPlaces(event);
      // The event replaces the seats of a commission or committee. A body without seats is removed.
      const newBodies = seatedBody.seats.length > 0 ? [seatedBody] : [];
      return {
        bodies: [...bodies.filter(({ body }) => body !== seatedBody.body), ...newBodies],
      };
    },
    ClusterMinutesRecorded: (event, { minutes }) => {
      const { clusterId: _, minutesId: id, ...newMinutes } = dataWithSealPlaces(event);
      return { minutes: [...minutes, { id, ...newMinutes }] };
    },
    ClusterMinutesVoided: ({ data }, { minutes }) => ({
      minutes: minutes.filter(({ id }) => id !== data.minutesId),
    }),
    ClusterDutyAgreed: (event, { duties }) => {
      const { clusterId: _, dutyId: id, isEdit, ...duty } = dataWithSealPlaces(event);
      return {
        duties: isEdit ? withChangesWhere(duties, { id }, duty) : [...duties, { id, ...duty, outcome: 'OPEN' }],
      };
    },
    ClusterDutySettled: (event, { duties }) => {
      const { clusterId: _, dutyId, ...settled } = dataWithSealPlaces(event);
      return {
        duties: withChangesWhere(duties, { id: dutyId }, settled),
      };
    },
    ClusterReadinessStated: ({ data: { activity, enterpriseId } }, { ready }) => ({
      ready: [...ready, { activity, enterpriseId }],
    }),
    ClusterReadinessWithdrawn: withoutReadiness,
    ClusterReadinessLapsed: withoutReadiness,
    ClusterTwinned: ({ data: { twinId: id, name, territory, isEdit } }, { twins }) => ({
      twins: isEdit
        ? withChangesWhere(twins, { id }, { name, territory })
        : [...twins, { id, name, territory, results: [] }],
    }),
    TwinningResultRecorded: (event, { twins }) => {
      const { clusterId: _, twinId, resultId: id, ...result } = dataWithSealPlaces(event);
      return {
        twins: twins.map((twin) =>
          twin.id === twinId ? { ...twin, results: [...twin.results, { id, ...result }] } : twin,
        ),
      };
    },
    TwinningRecordRemoved: ({ data }, { twins }) => {
      // `twinningId` is the id of either a partner cluster or one of its results.
      const stays = ({ id }: { readonly id: string }): boolean => id !== data.twinningId;
      return {
        twins: twins.filter(stays).map((twin) => ({ ...twin, results: twin.results.filter(stays) })),
      };
    },
    FirmTotalsPublished: ({ data }, { publishedYears }) => ({ publishedYears: [...publishedYears, data.year] }),
  }),
};
