// The questions in the preview of an imported list, such as whether its prices include tax. `said` has the person's
// settings so far. The answer to a question is in `said['answer.<code>']`.
import type { ComponentChildren } from 'preact';
import { partition, sortBy } from 'es-toolkit';
import type { ListRow, Question } from '@jointly/tables';
import { Card } from '../../components';
import { useVisit } from '../../visit';
import { isAboutCategory, isAboutSource, withoutSubject } from './answers';
import { ListField } from './fields';
import type { LoadedList } from './load-list';
import { withHeadings } from './rows';
import { isAnswered } from './said';

const longestHint = 500;
/** More options are shown as a drop-down list. */
const mostRadioButtons = 6;

/**
 * Returns the fields for the questions about a list as a whole. Those about a column, the encoding, the sheet or the
 * heading row have fields of another kind. The optional tax rates of a price list's categories are folded together.
 * They stand below the question for the general rate while that is open, and otherwise above the answered questions.
 */
export function listQuestionFields({ questions, said, rows, kind }: LoadedList<unknown>) {
  const generalQuestions = questions.filter(({ code }) => withoutSubject(code) !== 'COLUMN' && !isAboutSource(code));
  // A question about a category asks for its tax rate. If that rate is optional, it counts as answered while empty.
  const [categoryRates, requiredQuestions] = partition(
    generalQuestions,
    (question) => isAboutCategory(question.code) && isAnswered(question, said),
  );
  const [answered, open] = partition(sortBy(requiredQuestions, ['code']), (question) => isAnswered(question, said));
  const toField = (question: Question) => (
    <QuestionField
      {...question}
      listName={kind.name}
      answer={said[`answer.${question.code}`]}
      row={rows.find(({ place }) => place === question.values['row'])}
    />
  );
  const hasTypedRate = categoryRates.some(({ code }) => said[`answer.${code}`]);
  // A single category needs no rate beside the general one.
  const rateFields = (hasTypedRate || categoryRates.length > 1) && (
    <CategoryRates isOpen={hasTypedRate}>{categoryRates.map(toField)}</CategoryRates>
  );
  const generalRate = open.find(({ code }) => code === 'ALL:tax' || code === 'TAX_RATE');
  return {
    answered: [...(rateFields && !generalRate ? [rateFields] : []), ...answered.map(toField)],
    open: open.map((question) =>
      question === generalRate ? (
        <div class="stack">
          {toField(question)}
          {rateFields}
        </div>
      ) : (
        toField(question)
      ),
    ),
  };
}

function CategoryRates({ isOpen, children }: { readonly isOpen: boolean; readonly children: ComponentChildren }) {
  const { t } = useVisit();
  return (
    <details open={isOpen}>
      <summary>{t('list.categoryRates')}</summary>
      <div class="mapping">{children}</div>
    </details>
  );
}

export function AnsweredQuestions({ of: list }: { readonly of: LoadedList<unknown> }) {
  const { t } = useVisit();
  const { answered } = listQuestionFields(list);
  return answered.length > 0 && <Card title={t('list.answered')}>{answered}</Card>;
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
  const findLabel = (option: string) =>
    t.optional(`list.answers.${kind}.${option}`, values) ??
    // A question about a word can take that word as its yes.
    (option === values['text'] ? t.optional(`list.answers.${kind}.ITSELF`, values) : undefined) ??
    t.optional(`list.meanings.${listName}.${option}`) ??
    `${values[`label.${option}`] ?? option}`;
  const labels = options.map((option) => [option, findLabel(option)] as const);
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
      {...(labels.length > 0 ? { ...look, options: Object.fromEntries(labels) } : { size: 20 })}
    />
  );
}
