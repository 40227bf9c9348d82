// The first card of a preview. It has all that the person still has to answer, whatever it is about.
import type { ComponentChildren } from 'preact';
import { Badge, Card } from '../../components';
import { useVisit } from '../../visit';
import { EncodingChoice } from './encoding';
import type { LoadedList } from './load-list';
import { listOpenColumnFields } from './open-columns';
import { listQuestionFields } from './questions';
import { isAsked } from './said';

export const openQuestionsId = 'questions';

/** The further questions follow once these are answered. */
const mostShown = 50;

/** Returns a field for each open question about the list as a whole. */
export const listOpenFields = (list: LoadedList<unknown>): ComponentChildren[] => [
  ...(list.encoding && isAsked(list, 'ENCODING') ? [<EncodingChoice {...list.encoding} rows={list.rows} />] : []),
  ...listOpenColumnFields(list),
  ...listQuestionFields(list).open,
];

export function OpenQuestions({ fields }: { readonly fields: readonly ComponentChildren[] }) {
  const { t } = useVisit();
  if (fields.length === 0) return null;
  return (
    <Card
      id={openQuestionsId}
      title={t('list.open.title')}
      count={fields.length}
      action={<Badge tone="wait">{t('list.open.mark')}</Badge>}
    >
      {fields.slice(0, mostShown).map((field) => (
        <div class="open-question stack tight">{field}</div>
      ))}
    </Card>
  );
}
