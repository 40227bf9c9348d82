// The questions in the preview of an imported list, such as whether its prices include tax. `said` has the person's
// settings so far. The answer to a question is in `said['answer.<code>']`.
import type { ComponentChildren } from 'preact';
import { partition, sortBy } from 'es-toolkit';
import type { Question } from '@jointly/tables';
import { joinWithDots } from '../../texts/join';
import { useVisit } from '../../visit';
import { isAboutCategory, isAboutGroup, isAboutSource, withoutSubject } from './answers';
import { ListField, useOptionLabels, withHeadings } from './fields';
import { countRowsAsking, GroupColumnField, GroupField } from './groups';
import type { LoadedList } from './load-list';
import { isAnswered } from './said';

const longestHint = 500;
/** More options are shown as a drop-down list. */
const mostRadioButtons = 6;

/**
 * Returns the fields for the questions about a list as a whole. Those about a column, the encoding, the sheet or the
 * heading row have fields of another kind, and so have the answered questions about groups of rows. The
 * optional tax rates of a price list's categories are folded together.
 * They stand below the question for the general rate while that is open, and otherwise above the answered questions.
 */
export function listQuestionFields(list: LoadedList<unknown>) {
  const { questions, said } = list;
  const generalQuestions = questions.filter(({ code }) => withoutSubject(code) !== 'COLUMN' && !isAboutSource(code));
  // A question about a category asks for its tax rate. If that rate is optional, it counts as answered while empty.
  const [categoryRates, requiredQuestions] = partition(
    generalQuestions,
    (question) => isAboutCategory(question.code) && isAnswered(question, said),
  );
  const [answered, open] = partition(sortBy(requiredQuestions, ['code']), (question) => isAnswered(question, said));
  const toField = (question: Question) => chooseField(list, question);
  const answeredFields = answered.filter(({ code }) => !isAboutGroup(code) && code !== 'GROUP_BY').map(toField);
  const hasTypedRate = categoryRates.some(({ code }) => said[`answer.${code}`]);
  // A single category needs no rate beside the general one.
  const rateFields = (hasTypedRate || categoryRates.length > 1) && (
    <CategoryRates isOpen={hasTypedRate}>{categoryRates.map(toField)}</CategoryRates>
  );
  const generalRate = open.find(({ code }) => code === 'ALL:tax' || code === 'TAX_RATE');
  return {
    answered: [...(rateFields && !generalRate ? [rateFields] : []), ...answeredFields],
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

/** A column can form many groups, so each gets only one line. */
function chooseField(list: LoadedList<unknown>, question: Question) {
  if (question.code === 'GROUP_BY') return <GroupColumnField of={list} question={question} />;
  const isOneOfMany = /^(?:GROUP|DIRECTION):/.test(question.code);
  return isOneOfMany ? <GroupField of={list} question={question} /> : <QuestionField of={list} question={question} />;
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

/**
 * Shows a question as radio buttons if it has options, and otherwise as a text field. Its code has a kind and may have
 * a subject, as in "ALL:tax". The label is then the text `list.questions.ALL.tax`, or else `list.questions.ALL`.
 */
function QuestionField({ of: list, question }: { readonly of: LoadedList<unknown>; readonly question: Question }) {
  const { t } = useVisit();
  const { code, values, options } = question;
  const [kind = '', subject = ''] = code.split(':');
  const answer = list.said[`answer.${code}`];
  const labels = useOptionLabels(list, question);
  // Until an option is chosen, the hint shows the whole row that the question is about, and how many are like it.
  const row = !answer && options.length > 0 && list.rows.find(({ place }) => place === values['row']);
  const cells = row && withHeadings(row).slice(0, longestHint);
  const likeCount = row ? countRowsAsking(list, code) - 1 : 0;
  const look = options.length > mostRadioButtons ? { blank: '' } : { type: 'radio' as const };
  return (
    <ListField
      name={`answer.${code}`}
      label={t.optional(`list.questions.${kind}.${subject}`, values) ?? t.optional(`list.questions.${kind}`, values)}
      hint={joinWithDots(cells, likeCount > 0 && t('list.alike', { count: likeCount }))}
      value={answer}
      {...(options.length > 0 ? { ...look, options: labels } : { size: 20 })}
    />
  );
}
