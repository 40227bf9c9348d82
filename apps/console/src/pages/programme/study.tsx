// Where a cluster stands: the section of its page, and the form for a study.
import { FoldedForm, EvidenceField, Checkbox } from '../../forms';
import { useVisit, type MemberVisit } from '../../visit';
import { declineReasonsIn } from '../bulk-purchase/decline-reasons';
import { PaperLink } from './paper-link';
import type { Cluster } from './query';
import { TextRows } from './text-rows';

const lists = ['strengths', 'weaknesses', 'opportunities', 'threats'] as const;

interface StudyProps {
  readonly visit: MemberVisit;
  readonly cluster: Cluster;
  readonly isPlanner: boolean;
}

/** Where a cluster stands: what hinders it, by the latest study and by how often members declined, and what was found. */
export function Study({ visit, cluster, isPlanner }: StudyProps) {
  const { t, format } = visit;
  const { id, study, declined } = cluster;
  // Members that decline a purchase choose from the same reasons as the people who make a study.
  const reasons = Object.entries(declineReasonsIn(t)).flatMap(([reason, word]) => {
    const { count = 0 } = declined?.find((one) => one.reason === reason) ?? {};
    const isFound = study?.hindrances.some((one) => one === reason);
    return count > 0 || isFound ? [{ word, count }] : [];
  });
  if (!isPlanner && !study && reasons.length === 0) return null;
  return (
    <section>
      <h2>{t('programme.study.title')}</h2>
      {study && (
        <p class="small">
          <PaperLink evidence={study.evidence}>{format.day(study.studiedAt)}</PaperLink>
        </p>
      )}
      {reasons.length > 0 && <h3>{t('programme.study.hindrances')}</h3>}
      <ul class="rows">
        {reasons.map(({ word, count }) => (
          <li>
            <span>{word}</span>
            {count > 0 && <span>{t('purchase.participants.declined', { count })}</span>}
          </li>
        ))}
      </ul>
      {lists.map(
        (list) =>
          study &&
          study[list].length > 0 && (
            <>
              <h3>{t(`programme.study.${list}`)}</h3>
              <ul class="rows">
                {study[list].map((found) => (
                  <li>{found}</li>
                ))}
              </ul>
            </>
          ),
      )}
      {isPlanner && <StudyForm clusterId={id} study={study} />}
    </section>
  );
}

interface StudyFormProps {
  readonly clusterId: string;
  readonly study: Cluster['study'];
}

/** Records a study. The form begins with what the latest one found. */
function StudyForm({ clusterId, study }: StudyFormProps) {
  const { t } = useVisit();
  return (
    <FoldedForm title={t('programme.study.record')} mutation="recordClusterStudy" values={{ clusterId }}>
      <fieldset class="stack">
        <legend>{t('programme.study.hindrances')}</legend>
        {Object.entries(declineReasonsIn(t)).map(([reason, word]) => (
          <Checkbox name="hindrances" value={reason} checked={study?.hindrances.some((one) => one === reason) ?? false}>
            {word}
          </Checkbox>
        ))}
      </fieldset>
      {lists.map((list) => (
        <TextRows name={list} title={t(`programme.study.${list}`)} texts={study?.[list]} />
      ))}
      <EvidenceField required />
      <button>{t('common.save')}</button>
    </FoldedForm>
  );
}
