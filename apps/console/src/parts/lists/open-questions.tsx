// The first card of a preview. It has all that the person still has to answer, whatever it is about.
import type { ComponentChildren } from 'preact';
import { Badge, Card, Row } from '../../components';
import { useVisit } from '../../visit';
import { EncodingChoice } from './encoding';
import { UpdateButton } from './fields';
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

/** A wide list can have many columns that are not used. From this many questions on, one button answers them all. */
const fewestForOneButton = 4;

interface Props {
  readonly of: LoadedList<unknown>;
  readonly fields: readonly ComponentChildren[];
}

export function OpenQuestions({ of: list, fields }: Props) {
  const { t } = useVisit();
  if (fields.length === 0) return null;
  const aboutUnused = list.questions.filter(({ code }) => code.startsWith('UNUSED_') && isAsked(list, code));
  const ignoreAll = Object.fromEntries(aboutUnused.map(({ code }) => [`answer.${code}`, 'IGNORE']));
  return (
    <Card
      id={openQuestionsId}
      title={t('list.open.title')}
      count={fields.length}
      action={<Badge tone="wait">{t('list.open.mark')}</Badge>}
    >
      {aboutUnused.length >= fewestForOneButton && (
        <Row>
          <UpdateButton says={ignoreAll}>{t('list.ignoreAll', { count: aboutUnused.length })}</UpdateButton>
        </Row>
      )}
      {fields.slice(0, mostShown).map((field) => (
        <div class="open-question stack tight">{field}</div>
      ))}
    </Card>
  );
}
