// A diagnostic study says where a cluster stands. This is its section on the cluster's page, and the form for a new
// one.
import { Card, CheckboxList, Input, MenuForm, Row } from '../../components';
import { useVisit, type Visit } from '../../visit';
import { getDeclineReasons } from '../../parts/joint-actions/decline-reasons';
import { AssessmentFields, Assessments } from './assessments';
import { PaperLink } from './paper-link';
import type { Cluster, ClusterProps } from './query';
import { TextRows } from './text-rows';

const swotLists = ['strengths', 'weaknesses', 'opportunities', 'threats'] as const;

const Findings = ({ title, findings }: { readonly title: string; readonly findings: readonly string[] }) =>
  findings.length > 0 && (
    <div>
      <h3>{title}</h3>
      <ul>
        {findings.map((finding) => (
          <li>{finding}</li>
        ))}
      </ul>
    </div>
  );

/**
 * Lists what hinders joint action: the reasons that members gave when they declined a purchase, and those that the
 * latest study names. Both choose from the same reasons.
 */
function listHindrances({ t }: Visit, { study, declined }: Cluster): string[] {
  const hindrances: string[] = [];
  for (const [reason, label] of Object.entries(getDeclineReasons(t))) {
    const count = declined?.find((entry) => entry.reason === reason)?.count ?? 0;
    const isInStudy = study?.hindrances.some((hindrance) => hindrance === reason);
    if (count > 0) hindrances.push(`${label} · ${t('programme.declined', { count })}`);
    else if (isInStudy) hindrances.push(label);
  }
  return hindrances;
}

export function Study({ cluster, isPlanner }: ClusterProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const { study } = cluster;
  const hindrances = listHindrances(visit, cluster);
  if (!isPlanner && !study && hindrances.length === 0) return null;
  return (
    <Card
      title={t('programme.study.title')}
      note={
        study && (
          <PaperLink evidence={study.evidence}>
            {t('programme.studyOf', { day: format.day(study.studiedAt) })}
          </PaperLink>
        )
      }
    >
      <Findings title={t('programme.study.hindrances')} findings={hindrances} />
      {swotLists.map((list) => (
        <Findings title={t(`programme.study.${list}`)} findings={study?.[list] ?? []} />
      ))}
      <Assessments study={study} />
      {isPlanner && (
        <Row>
          <StudyForm {...cluster} />
        </Row>
      )}
    </Card>
  );
}

/** Records a study. The form begins with what the latest one found. */
function StudyForm({ id: clusterId, study }: Cluster) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={t('programme.study.record')}
      button={study ? undefined : 'primary'}
      isWide
      mutation="recordClusterStudy"
      values={{ clusterId }}
      submit={t('programme.study.submit')}
    >
      <CheckboxList
        name="hindrances"
        label={t('programme.study.hindrances')}
        options={getDeclineReasons(t)}
        ticked={study?.hindrances}
      />
      {swotLists.map((list) => (
        <TextRows name={list} title={t(`programme.study.${list}`)} texts={study?.[list]} />
      ))}
      <AssessmentFields study={study} />
      <Input name="evidence" />
    </MenuForm>
  );
}
