import { sortBy } from 'es-toolkit';
import type { ListRow, Question } from '@jointly/tables';
import { Card } from '../../components';
import { useVisit } from '../../visit';
import { isAboutSource, withoutSubject } from './answers';
import { ListField, UpdateButton } from './fields';
import type { LoadedList } from './load-list';
import { withHeadings } from './rows';

/** The questions about a list as a whole. One about a column, the encoding, the sheet or the heading row has its own field. */
export function Questions({ of: { questions, said, rows } }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  const shown = questions.filter(({ code }) => withoutSubject(code) !== 'COLUMN' && !isAboutSource(code));
  if (shown.length === 0) return null;
  return (
    <Card title={t('list.questionsTitle')} footer={<UpdateButton />}>
      {sortBy(shown, ['code']).map((question) => (
        <QuestionField
          {...question}
          answer={said[`answer.${question.code}`]}
          row={rows.find(({ place }) => place === question.values['row'])}
        />
      ))}
    </Card>
  );
}

/** A subject can have a text of its own, as `list.questions.ALL.tax` for "ALL:tax". An open choice shows its whole row. */
function QuestionField({
  code,
  values,
  options,
  answer,
  row,
}: Question & { readonly row: ListRow<unknown> | undefined }) {
  const { t } = useVisit();
  const [kind = '', subject = ''] = code.split(':');
  const labels = options.map(
    (option) => [option, t.optional(`list.answers.${kind}.${option}`, values) ?? option] as const,
  );
  return (
    <ListField
      name={`answer.${code}`}
      label={t.optional(`list.questions.${kind}.${subject}`, values) ?? t.optional(`list.questions.${kind}`, values)}
      hint={
        row &&
        !answer &&
        options.length > 0 &&
        withHeadings({ cells: row.cells, headings: row.headings ?? [] }).slice(0, 500)
      }
      value={answer}
      {...(labels.length > 0 ? { type: 'radio', options: Object.fromEntries(labels) } : { size: 8 })}
    />
  );
}
