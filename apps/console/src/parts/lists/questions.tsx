import { sortBy } from 'es-toolkit';
import type { ListRow, Question } from '@jointly/tables';
import { Card } from '../../components';
import { useVisit } from '../../visit';
import { isAboutSource, withoutSubject } from './answers';
import { ListField } from './fields';
import type { LoadedList } from './load-list';
import { withHeadings } from './rows';

const longestHint = 500;
/** More options are shown as a drop-down list. */
const mostRadioButtons = 6;

/**
 * Shows the questions about a list as a whole. Those about a column, the encoding, the sheet or the heading row have
 * their fields elsewhere in the preview.
 */
export function Questions({ of: { questions, said, rows, kind } }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  const generalQuestions = questions.filter(({ code }) => withoutSubject(code) !== 'COLUMN' && !isAboutSource(code));
  if (generalQuestions.length === 0) return null;
  return (
    <Card title={t('list.questionsTitle')}>
      {sortBy(generalQuestions, ['code']).map((question) => (
        <QuestionField
          {...question}
          listName={kind.name}
          answer={said[`answer.${question.code}`]}
          row={rows.find(({ place }) => place === question.values['row'])}
        />
      ))}
    </Card>
  );
}

/**
 * Shows a question as radio buttons if it has options, and otherwise as a text field. Its code has a kind and may have
 * a subject, as in "ALL:tax". The label is then the text `list.questions.ALL.tax`, or else `list.questions.ALL`.
 */
function QuestionField({
  code,
  values,
  options,
  answer,
  row,
  listName,
}: Question & { readonly row: ListRow<unknown> | undefined; readonly listName: string }) {
  const { t } = useVisit();
  const [kind = '', subject = ''] = code.split(':');
  const labels = options.map(
    (option) =>
      [
        option,
        t.optional(`list.answers.${kind}.${option}`, values) ??
          t.optional(`list.meanings.${listName}.${option}`) ??
          `${values[`label.${option}`] ?? option}`,
      ] as const,
  );
  // Until an option is chosen, the hint shows the whole row that the question is about.
  const showsRow = row && !answer && options.length > 0;
  const hint = showsRow && withHeadings({ cells: row.cells, headings: row.headings ?? [] }).slice(0, longestHint);
  const look = labels.length > mostRadioButtons ? { blank: '' } : { type: 'radio' as const };
  return (
    <ListField
      name={`answer.${code}`}
      label={t.optional(`list.questions.${kind}.${subject}`, values) ?? t.optional(`list.questions.${kind}`, values)}
      hint={hint}
      value={answer}
      {...(labels.length > 0 ? { ...look, options: Object.fromEntries(labels) } : { size: 8 })}
    />
  );
}
