// A cluster's twins are its partner clusters elsewhere. This shows them, with the results of each partnership. A result
// is something that the two clusters did together, such as a visit or a joint venture.
import { Card, Input, MenuForm, MenuFormWithReason, Row, RowMenu } from '../../components';
import { useVisit } from '../../visit';
import { joinWithDots } from '../../texts/join';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { PaperLink } from './paper-link';
import type { Cluster, ClusterProps } from './query';

const kinds = ['VISIT', 'PARTNERSHIP', 'CLUB', 'JOINT_VENTURE'] as const;

interface ResultFormProps {
  readonly clusterId: string;
  readonly twinId: string;
  /** The result to correct. It is absent for a new one. */
  readonly wrong?: Cluster['twins'][number]['results'][number];
}

function ResultForm({ clusterId, twinId, wrong }: ResultFormProps) {
  const { t, format } = useVisit();
  return (
    <MenuForm
      title={t(wrong ? 'mend.correct' : 'programme.twins.record')}
      mutation="recordTwinningResult"
      values={{ clusterId, twinId, corrects: wrong?.id ?? '' }}
      submit={t(wrong ? 'mend.saveCorrection' : 'programme.twins.save')}
    >
      <Input
        name="kind"
        label={t('common.type')}
        options={t.labels('programme.twins.kinds', kinds)}
        value={wrong?.kind}
      />
      <Input name="title" size={32} value={wrong?.title} />
      <Input
        name="happenedAt"
        day="start"
        label={t('programme.training.day')}
        value={wrong?.happenedAt ?? format.now}
      />
      <Input name="participants" label={t('programme.twins.participants')} value={wrong?.participants} />
      <EarlierPaper of={wrong?.evidence} />
    </MenuForm>
  );
}

function TwinForm({ clusterId, twin }: { readonly clusterId: string; readonly twin?: Cluster['twins'][number] }) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t(twin ? 'mend.edit' : 'programme.twins.add')}
      mutation="twinCluster"
      values={{ clusterId, twinId: twin?.id ?? '' }}
      submit={t(twin ? 'common.save' : 'programme.twins.add')}
    >
      <Input name="name" size={32} value={twin?.name} />
      <Input name="territory" label={t('programme.twins.territory')} value={twin?.territory} />
    </MenuForm>
  );
}

function Twin({
  twin,
  cluster: { id: clusterId },
  isPlanner,
}: ClusterProps & { readonly twin: Cluster['twins'][number] }) {
  const { t, format } = useVisit();
  const { id, name, territory, results } = twin;
  const renderRemovalForm = (twinningId: string, title: string) => (
    <MenuFormWithReason title={title} isDangerous mutation="removeTwinningRecord" values={{ clusterId, twinningId }} />
  );
  return (
    <div class="stack tight">
      <Row>
        <h3>{joinWithDots(name, territory)}</h3>
        {isPlanner && (
          <RowMenu about={name}>
            <ResultForm clusterId={clusterId} twinId={id} />
            <TwinForm clusterId={clusterId} twin={twin} />
            {renderRemovalForm(id, t('programme.twins.remove'))}
          </RowMenu>
        )}
      </Row>
      {results.map((result) => (
        <Row>
          <div>
            <p>
              <PaperLink evidence={result.evidence}>{result.title}</PaperLink>
            </p>
            <small>
              {joinWithDots(
                t(`programme.twins.kinds.${result.kind}`),
                format.dayAndYear(result.happenedAt),
                result.participants !== null && t('programme.twins.count', { count: result.participants }),
              )}
            </small>
          </div>
          {isPlanner && (
            <RowMenu about={result.title}>
              <ResultForm clusterId={clusterId} twinId={id} wrong={result} />
              {renderRemovalForm(result.id, t('mend.withdraw'))}
            </RowMenu>
          )}
        </Row>
      ))}
    </div>
  );
}

export function Twins(props: ClusterProps) {
  const { t } = useVisit();
  const { cluster, isPlanner } = props;
  const { id: clusterId, twins } = cluster;
  return (
    <>
      {isPlanner && <TwinForm clusterId={clusterId} />}
      {twins.length > 0 && (
        <Card title={t('programme.twins.title')}>
          {twins.map((twin) => (
            <Twin twin={twin} {...props} />
          ))}
        </Card>
      )}
    </>
  );
}
