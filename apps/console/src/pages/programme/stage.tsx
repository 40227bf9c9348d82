import { Card, Input, MenuForm, Notice } from '../../components';
import { PaperLink } from './paper-link';
import type { Cluster } from './query';
import { isCoordinator, useMemberVisit } from '../../visit';

const stages = ['PRE_CLUSTER', 'UNDERPERFORMING', 'PERFORMING'] as const;

/** The stage of a cluster, and the form by which a coordinator proposes another with its evidence. */
export function Stage({ id: clusterId, stage, stageEvidence, proposedStage }: Cluster) {
  const visit = useMemberVisit();
  const { t } = visit;
  const otherStages = stages.filter((candidate) => candidate !== stage);
  const options = t.labels('code', otherStages);
  return (
    <Card title={t('programme.stage.title')}>
      <p>
        <PaperLink evidence={stageEvidence}>{t(`code.${stage}`)}</PaperLink>
      </p>
      {proposedStage && (
        <Notice tone="wait">{t('programme.stage.waiting', { stage: t(`code.${proposedStage}`) })}</Notice>
      )}
      {isCoordinator(visit) && (
        <MenuForm
          title={t('programme.changeStage')}
          note={t(`code.${stage}`)}
          mutation="changeClusterStage"
          values={{ clusterId }}
          submit={t('programme.stage.submit')}
        >
          <Input name="stage" label={t('programme.stage.new')} options={options} />
          <Input name="evidence" required />
        </MenuForm>
      )}
    </Card>
  );
}
