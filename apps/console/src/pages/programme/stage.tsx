import { SelectField, FoldedForm, EvidenceField } from '../../forms';
import type { MemberVisit } from '../../visit';
import type { Cluster } from './query';

const stages = ['PRE_CLUSTER', 'UNDERPERFORMING', 'PERFORMING'] as const;

interface StageProps {
  readonly visit: MemberVisit;
  readonly cluster: Cluster;
}

/** A proposed stage of a cluster, and the form by which a coordinator proposes one with its evidence. */
export function Stage({ visit: { t, who }, cluster: { id: clusterId, stage, proposedStage } }: StageProps) {
  return (
    <>
      {proposedStage && (
        <p class="small">{`${t(`programme.clusterStages.${proposedStage}`)}, ${t('people.awaitingApproval')}`}</p>
      )}
      {who.me?.roles.includes('COORDINATOR') && (
        <FoldedForm
          title={t('programme.changeStage')}
          mutation="changeClusterStage"
          values={{ clusterId }}
          class="line"
        >
          <SelectField
            name="stage"
            label={t('programme.changeStage')}
            options={t.labels(
              'programme.clusterStages',
              stages.filter((one) => one !== stage),
            )}
          />
          <EvidenceField required />
          <button>{t('common.save')}</button>
        </FoldedForm>
      )}
    </>
  );
}
