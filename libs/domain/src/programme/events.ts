// The events by which a cluster is created and changes its stage.
import type { Static } from '@sinclair/typebox';
import { defineEvent, optional, enumSchema } from '@jointly/kernel';
import { evidenceAbout } from '../parts/evidence';
import { idSchema, nameSchema } from '../framework/schemas';

export const clusterStageSchema = enumSchema('ClusterStage', 'How far a cluster has developed.', {
  PRE_CLUSTER: 'A group of firms that do not act together yet.',
  UNDERPERFORMING: 'A cluster that stays below its potential.',
  PERFORMING: 'A cluster whose firms act together.',
});

export const ClusterCreated = defineEvent(
  'ClusterCreated',
  'A coordinator entered a cluster: a territory and a sector.',
  {
    clusterId: idSchema,
    name: nameSchema,
    sector: nameSchema,
    territory: nameSchema,
    stage: clusterStageSchema,
  },
);

export const ClusterStageChanged = defineEvent('ClusterStageChanged', 'The cluster reached another stage.', {
  clusterId: idSchema,
  from: clusterStageSchema,
  to: clusterStageSchema,
  /** The proposed change that a second person confirmed. Absent if one person changed the stage alone. */
  stageId: optional(idSchema),
});

const proposalIds = { clusterId: idSchema, stageId: idSchema };

export const ClusterStageProposed = defineEvent(
  'ClusterStageProposed',
  'A coordinator proposed another stage of a cluster, with evidence.',
  { ...proposalIds, to: clusterStageSchema, evidence: evidenceAbout('clusterId') },
);

export const ClusterStageRejected = defineEvent(
  'ClusterStageRejected',
  'Another person rejected the proposed stage of a cluster.',
  proposalIds,
);

export type ClusterStage = Static<typeof clusterStageSchema>;
