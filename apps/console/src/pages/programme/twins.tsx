// A cluster's partner clusters, and what came of the partnerships.
import { Card, FoldedForm, FormWithReason, Input } from '../../components';
import { useVisit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import { PaperLink } from './paper-link';
import type { Cluster, ClusterProps } from './query';

const kinds = ['VISIT', 'PARTNERSHIP', 'CLUB', 'JOINT_VENTURE'] as const;

function ResultForm({ clusterId, twinId }: { readonly clusterId: string; readonly twinId: string }) {
  const { t, format } = useVisit();
  return (
    <FoldedForm
      title={t('programme.twins.record')}
      mutation="recordTwinningResult"
      values={{ clusterId, twinId }}
      submit={t('programme.twins.save')}
    >
      <Input name="kind" label={t('common.type')} options={t.labels('programme.twins.kinds', kinds)} />
      <Input name="title" size={32} />
      <Input name="happenedAt" day="start" label={t('programme.training.day')} value={format.now} />
      <Input name="participants" label={t('programme.twins.participants')} />
      <Input name="evidence" />
    </FoldedForm>
  );
}

function Twin({
  twin: { id, name, territory, results },
  cluster: { id: clusterId },
  isPlanner,
}: ClusterProps & { readonly twin: Cluster['twins'][number] }) {
  const { t, format } = useVisit();
  const remove = (twinningId: string, title: string) =>
    isPlanner && <FormWithReason title={title} mutation="removeTwinningRecord" values={{ clusterId, twinningId }} />;
  return (
    <div class="stack tight">
      <h3>{joinWithDots(name, territory)}</h3>
      {results.map(({ id: resultId, kind, title, happenedAt, participants, evidence }) => (
        <div>
          <p>
            <PaperLink evidence={evidence}>{title}</PaperLink>
          </p>
          <small>
            {joinWithDots(
              t(`programme.twins.kinds.${kind}`),
              format.dayAndYear(happenedAt),
              participants !== null && t('programme.twins.count', { count: participants }),
            )}
          </small>
          {remove(resultId, t('programme.twins.removeResult'))}
        </div>
      ))}
      {isPlanner && <ResultForm clusterId={clusterId} twinId={id} />}
      {remove(id, t('programme.twins.remove'))}
    </div>
  );
}

export function Twins(props: ClusterProps) {
  const { t } = useVisit();
  const { cluster, isPlanner } = props;
  const { id: clusterId, twins } = cluster;
  if (!isPlanner && twins.length === 0) return null;
  return (
    <Card title={t('programme.twins.title')}>
      {twins.map((twin) => (
        <Twin twin={twin} {...props} />
      ))}
      {isPlanner && (
        <FoldedForm
          title={t('programme.twins.add')}
          mutation="twinCluster"
          values={{ clusterId }}
          submit={t('programme.twins.add')}
        >
          <Input name="name" size={32} />
          <Input name="territory" label={t('programme.twins.territory')} />
        </FoldedForm>
      )}
    </Card>
  );
}
