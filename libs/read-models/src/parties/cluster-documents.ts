// What the directory stores about clusters, and the API shows. Functions such as `seatsWith` take the schema to use for
// text that may name people. They get `sealedText` here, since the stored text is encrypted.
import { Type, type Static } from '@sinclair/typebox';
import {
  type activityStatusSchema,
  clusterStageSchema,
  dutyOutcomeSchema,
  dutyWith,
  enterpriseIdSchema,
  figureFields,
  firmFigureFields,
  instantSchema,
  minutesWith,
  nameSchema,
  planFieldsWith,
  reportYearSchema,
  seatsWith,
  studyFields,
  trainingFields,
  twinFields,
  twinningResultFields,
} from '@jointly/domain';
import { described, nullable, optional, type EnterpriseId, type Instant } from '@jointly/kernel';
import { defineDocument, evidence, sealedText, type DocumentOf, id, type ListedDocumentOf } from '../document';

const { twinId: _twinId, ...resultFields } = twinningResultFields;

const twinShape = defineDocument('TwinCluster', 'A partner cluster, with what came of the partnership.', {
  id,
  ...twinFields,
  results: described(
    Type.Array(
      defineDocument('TwinningResult', 'A visit, a partnership, a club or a joint venture with a partner cluster.', {
        id,
        ...resultFields,
        evidence: optional(evidence, 'A report or an agreement. Null if none was attached.'),
      }),
    ),
    'In the order of recording.',
  ),
});

export const firmReportShape = defineDocument('FirmReport', 'What a member reported about one year.', {
  enterpriseId: enterpriseIdSchema,
  year: reportYearSchema,
  ...firmFigureFields,
});
export interface FirmReportDocument extends DocumentOf<typeof firmReportShape> {
  readonly clusterId: string;
  readonly isWithdrawn: boolean;
}

const clusterPlanShape = defineDocument('ClusterPlan', 'A version of a cluster’s plan.', {
  version: described(Type.Integer(), 'Its version, beginning with 1.'),
  adoptedAt: described(instantSchema, 'When it was adopted. It applies until the next version is.'),
  startsAt: described(instantSchema, 'Its targets begin with their figures at this time.'),
  ...planFieldsWith(sealedText),
});

const clusterStudyShape = defineDocument('ClusterStudy', 'Where a cluster stands.', {
  studiedAt: described(instantSchema, 'When the study was recorded.'),
  ...studyFields,
  evidence: described(evidence, 'The document with the findings of the study.'),
});

export const clusterFigureShape = defineDocument('ClusterFigure', 'A figure that somebody reported, with its source.', {
  id,
  ...figureFields,
  method: described(sealedText, 'How it was found.'),
  evidence: described(evidence, 'The source.'),
});
type ClusterFigure = DocumentOf<typeof clusterFigureShape>;

export const trainingShape = defineDocument('Training', 'A training or a visit of a cluster.', {
  id,
  ...trainingFields,
  evidence: described(evidence, 'The list that those who came signed.'),
});
export interface TrainingDocument extends DocumentOf<typeof trainingShape> {
  readonly clusterId: string;
  readonly isRemoved?: true;
}

const bodyShape = defineDocument(
  'SeatedBody',
  'A commission or a steering committee, with its seats.',
  seatsWith(sealedText),
);

const minutesShape = defineDocument('ClusterMinutes', 'The minutes of a commission or a steering committee.', {
  id,
  ...minutesWith(sealedText),
  evidence: described(evidence, 'The signed minutes.'),
});

const dutyShape = defineDocument('ClusterDuty', 'What a partner of a cluster has to do.', {
  id,
  ...dutyWith(sealedText),
  outcome: described(dutyOutcomeSchema, 'What became of it.'),
  evidence: described(evidence, 'The latest evidence: the agreement, or what shows the outcome.'),
});

export const clusterShape = defineDocument('Cluster', 'A territory and a sector.', {
  id,
  name: nameSchema,
  sector: described(nameSchema, 'The trade of its enterprises.'),
  territory: described(nameSchema, 'The town or region of its enterprises.'),
  stage: described(clusterStageSchema, 'How far the cluster has developed, as last confirmed.'),
  stageChangedAt: described(instantSchema, 'When it reached this stage.'),
  stageEvidence: nullable(evidence, 'What shows it. Null if nobody confirmed it by evidence.'),
  proposedStage: nullable(clusterStageSchema, 'A stage that waits for a second person. Null if there is none.'),
  study: nullable(clusterStudyShape, 'Where it stands, by the latest study. Null if there is none.'),
  plans: described(Type.Array(clusterPlanShape), 'The versions of its plan, the latest last.'),
  bodies: described(Type.Array(bodyShape), 'Its commission and its steering committee, where they have seats.'),
  minutes: described(Type.Array(minutesShape), 'What they decided, in the order of recording.'),
  twins: described(Type.Array(twinShape), 'Its partner clusters.'),
  duties: described(Type.Array(dutyShape), 'What partners have to do, in the order of recording.'),
});
export interface ClusterDocument extends ListedDocumentOf<typeof clusterShape> {
  /** The years whose totals of firms’ reports are published. */
  readonly publishedYears: readonly number[];
  readonly firstStudiedAt?: Instant;
  readonly proposedEvidence?: ClusterDocument['stageEvidence'];
  /** The members that said that they would take part in an activity of the plan. */
  readonly ready: readonly { readonly activity: string; readonly enterpriseId: EnterpriseId }[];
  /** What became of the plan's activities, in the order of recording. Absent until the first one is marked. */
  readonly activityMarks?: readonly {
    readonly activity: string;
    readonly status: Static<typeof activityStatusSchema>;
    readonly happenedAt: Instant;
  }[];
  /** What was reported and not voided, in the order of reporting. */
  readonly figures: readonly ClusterFigure[];
}
