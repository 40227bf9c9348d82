// Changes a cluster's stage. With evidence, a change waits for a second person.
import { accept, newIdOf, optional, described, type Command, recordAs } from '@jointly/kernel';
import { requiresOffice, requiresRole } from '../authority';
import { evidenceSchema } from '../parts/evidence';
import { decisionRefusal } from '../parts/another-person';
import { refusal, noSuch } from '../framework/refusals';
import { idSchema } from '../framework/schemas';
import { clusterCommand } from './commands';
import { clusterStageSchema, type Cluster } from './state';

export const ChangeClusterStage = clusterCommand({
  type: 'ChangeClusterStage',
  description:
    'A coordinator records that a cluster has reached another stage. With evidence, the change takes effect once another person has confirmed it.',
  fields: {
    stage: described(clusterStageSchema, 'The stage it has reached.'),
    evidence: optional(
      evidenceSchema,
      'What shows it, such as a study. Required once a second person has confirmed a stage of this cluster.',
    ),
  },
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    ({ stage }, { data }) => (stage === data.stage ? refusal('STAGE_UNCHANGED') : undefined),
    ({ isStageConfirmed }, { data }) => (isStageConfirmed && !data.evidence ? refusal('EVIDENCE_NEEDED') : undefined),
  ],
  decide: ({ id, data: { clusterId, stage: to, evidence } }, { stage: from }) =>
    evidence
      ? accept({ type: 'ClusterStageProposed', data: { clusterId, stageId: newIdOf('stage')(id), to, evidence } })
      : accept({ type: 'ClusterStageChanged', data: { clusterId, from, to } }),
});

const decision = {
  fields: { stageId: described(idSchema, 'The proposed change.') },
  allowed: [requiresOffice],
  rules: [
    ({ proposedStage }: Cluster, { actor, data }: Command<{ readonly stageId: string }>) =>
      decisionRefusal(
        actor,
        proposedStage?.stageId === data.stageId ? proposedStage : undefined,
        noSuch('proposal', 'stageId'),
      ),
  ],
};

export const ConfirmClusterStage = clusterCommand({
  ...decision,
  type: 'ConfirmClusterStage',
  description: 'Another person confirms by the evidence that a cluster has reached another stage.',
  decide: ({ data }, { stage: from, proposedStage }) =>
    accept({ type: 'ClusterStageChanged', data: { ...data, from, to: proposedStage!.to } }),
});

export const RejectClusterStage = clusterCommand({
  ...decision,
  type: 'RejectClusterStage',
  description: 'Another person rejects the change of a cluster’s stage. It stays as it is.',
  decide: recordAs('ClusterStageRejected'),
});
