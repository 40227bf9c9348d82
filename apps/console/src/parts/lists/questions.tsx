import { sortBy } from 'es-toolkit';
import type { Question } from '@jointly/tables';
import { Card } from '../../components';
import { useVisit } from '../../visit';
import { ListField, UpdateButton, withoutSubject } from './fields';
import type { LoadedList } from './load-list';

/** The questions about a list as a whole. One about a column stands beside its field. */
export function Questions({ of: { questions, said } }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  const shown = questions.filter(({ code }) => withoutSubject(code) !== 'COLUMN');
  if (shown.length === 0) return null;
  return (
    <Card title={t('list.questionsTitle')} footer={<UpdateButton />}>
      {sortBy(shown, ['code']).map((question) => (
        <QuestionField {...question} answer={said[`answer.${question.code}`]} />
      ))}
    </Card>
  );
}

/** A subject can have a text of its own, as `list.questions.ALL.unit` for "ALL:unit". */
function QuestionField({ code, values, options, answer }: Question) {
  const { t } = useVisit();
  const labels = options.map((one) => [one, t.optional(`list.answers.${withoutSubject(code)}.${one}`, values) ?? one]);
  return (
    <ListField
      name={`answer.${code}`}
      label={
        t.optional(`list.questions.${code.replace(':', '.')}`, values) ??
        t.optional(`list.questions.${withoutSubject(code)}`, values)
      }
      value={answer}
      {...(labels.length > 0 ? { type: 'radio', options: Object.fromEntries(labels) } : { size: 8 })}
    />
  );
}
