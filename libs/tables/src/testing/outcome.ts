// Connects a kind of list to `checkAnyList`.
import type { ListChoices } from '../choices';
import type { Reading } from '../list/reading';
import type { Outcome, TrueAnswers } from './any-list';

export const withAnswers = (said: TrueAnswers | undefined): ListChoices =>
  said
    ? {
        columns: said.columns,
        answers: [
          { question: 'DAY_ORDER', answer: `${said.dayOrder}` },
          { question: 'DECIMAL_MARK', answer: said.decimalMark === ',' ? 'COMMA' : 'DOT' },
        ],
      }
    : {};

/** What the preview shows. It marks a column that is not used, which counts as a question about that column. */
export function outcomeOf<Value>(
  { rows, faults, questions, columns }: Reading<Value>,
  write: (value: Value) => string,
): Outcome {
  const asked = faults[0] ?? questions.find(({ code, answer }) => !answer && code !== 'EXTRA_CELL');
  const asksAbout = asked
    ? Object.values(asked.values).join(' ')
    : columns.find(({ meaning, heading }) => meaning === 'none' && heading)?.column;
  if (asksAbout !== undefined) return { asksAbout };
  return {
    results: rows.flatMap(({ value }) => (value ? write(value) : [])),
    named: rows.flatMap(({ place, remarks }) => (remarks.length > 0 ? Number(place) : [])),
  };
}
