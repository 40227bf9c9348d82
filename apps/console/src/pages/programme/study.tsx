// Where a cluster stands: the section of its page, and the form for a study.
import { Card, CheckboxList, FoldedForm, Input } from '../../components';
import { useVisit } from '../../visit';
import { getDeclineReasons } from '../../parts/joint-actions/decline-reasons';
import { AssessmentFields, Assessments } from './assessments';
import { PaperLink } from './paper-link';
import type { Cluster, ClusterProps } from './query';
import { TextRows } from './text-rows';

const lists = ['strengths', 'weaknesses', 'opportunities', 'threats'] as const;

const Findings = ({ title, all }: { readonly title: string; readonly all: readonly string[] }) =>
  all.length > 0 && (
    <div>
      <h3>{title}</h3>
      <ul>
        {all.map((found) => (
          <li>{found}</li>
        ))}
      </ul>
    </div>
  );

/** Where a cluster stands: what hinders it, by the latest study and by how often members declined, and what was found. */
export function Study({ cluster, isPlanner }: ClusterProps) {
  const { t, format } = useVisit();
  const { study, declined } = cluster;
  // Members that decline a purchase choose from the same reasons as the people who make a study.
  const reasons = Object.entries(getDeclineReasons(t)).flatMap(([reason, word]) => {
    const { count = 0 } = declined?.find((one) => one.reason === reason) ?? {};
    const isFound = study?.hindrances.some((hindrance) => hindrance === reason);
    if (count > 0) return `${word} · ${t('programme.declined', { count })}`;
    return isFound ? word : [];
  });
  if (!isPlanner && !study && reasons.length === 0) return null;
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
      <Findings title={t('programme.study.hindrances')} all={reasons} />
      {lists.map((list) => (
        <Findings title={t(`programme.study.${list}`)} all={study?.[list] ?? []} />
      ))}
      <Assessments study={study} />
      {isPlanner && <StudyForm {...cluster} />}
    </Card>
  );
}

/** Records a study. The form begins with what the latest one found. */
function StudyForm({ id: clusterId, study }: Cluster) {
  const { t } = useVisit();
  return (
    <FoldedForm
      title={t('programme.study.record')}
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
      {lists.map((list) => (
        <TextRows name={list} title={t(`programme.study.${list}`)} texts={study?.[list]} />
      ))}
      <AssessmentFields study={study} />
      <Input name="evidence" />
    </FoldedForm>
  );
}
