// Changes a cluster's stage. With evidence, a change waits for a second person.
import { accept, described, defineIdKind, optional, orThrow, recordAs } from '@jointly/kernel';
import { requiresOffice, requiresRole } from '../authority';
import { refusal, noSuch } from '../framework/refusals';
import { idSchema } from '../framework/schemas';
import { evidenceSchema } from '../parts/evidence';
import { clusterCommand, clusterApproval } from './commands';
import { clusterStageSchema } from './events';

export const ChangeClusterStage = clusterCommand({
  type: 'ChangeClusterStage',
  description:
    'A coordinator records that a cluster has reached another stage. With evidence, the change takes effect once another person has confirmed it. It takes two people if it is to count as evidenced.',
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
      ? accept({ type: 'ClusterStageProposed', data: { clusterId, stageId: defineIdKind('stage')(id), to, evidence } })
      : accept({ type: 'ClusterStageChanged', data: { clusterId, from, to } }),
});

export const [ConfirmClusterStage, RejectClusterStage] = clusterApproval({
  fields: { stageId: described(idSchema, 'The proposed change.') },
  allowed: [requiresOffice],
  findProposal: ({ proposedStage }, { stageId }) =>
    proposedStage?.stageId === stageId ? proposedStage : noSuch('proposal', 'stageId'),
  approve: {
    type: 'ConfirmClusterStage',
    description: 'Another person confirms by the evidence that a cluster has reached another stage.',
    decide({ data }, { stage: from, proposedStage }) {
      const { to } = orThrow(proposedStage, 'the proposed stage');
      return accept({ type: 'ClusterStageChanged', data: { ...data, from, to } });
    },
  },
  reject: {
    type: 'RejectClusterStage',
    description: 'Another person rejects the change of a cluster’s stage. It stays as it is.',
    decide: recordAs('ClusterStageRejected'),
  },
});
