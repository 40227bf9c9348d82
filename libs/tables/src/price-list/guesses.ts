// Where a list does not answer a question, a program's import takes the likeliest answer. A preview leaves the question
// open. It still reads on with the guess, so that the person gets all questions of a row at once.
import type { Remark } from '../list/reading';
import { Unanswered, unlessUnanswered } from '../list/report';
import type { At } from '../list/table';
import type { Meaning, PriceLine, PriceTable } from './meanings';

interface Guess {
  readonly likely: string;
  /** Whether the person has to answer. Otherwise the likely answer is proposed. */
  readonly isOpen: boolean | undefined;
}

/** Returns the answer, or else the likely one. `requireAnswers` then keeps a guessed row from being taken. */
export function askOrGuess(
  line: PriceLine,
  code: string,
  options: readonly string[],
  at: At<Meaning>,
  { likely, isOpen }: Guess,
  values?: Remark['values'],
): string {
  const ask = () => line.ask(code, options, at, isOpen ? undefined : likely, values);
  return isOpen ? (unlessUnanswered(ask) ?? likely) : ask();
}

/** Proposes the answer `STATED`, which follows the heading. Returns the person's answer if it is another. */
export function askAgainstHeading(
  line: PriceLine,
  kind: string,
  options: readonly string[],
  at: At<Meaning>,
  values?: Remark['values'],
): string | undefined {
  const code = `${kind}:STATED`;
  if (!line.table.report.mayAsk(code)) return undefined;
  const answer = line.ask(code, ['STATED', ...options], at, 'STATED', values);
  return answer === 'STATED' ? undefined : answer;
}

/**
 * Prepares the question whether a column has `RATES` or `AMOUNTS`. Its code ends in the proposed answer, so tables that
 * look different don't share an answer. `answer` is undefined for a program that has sent none.
 */
export function prepareFiguresQuestion({ report }: PriceTable, meaning: 'tax' | 'discount', seemAmounts: boolean) {
  const proposed = seemAmounts ? 'AMOUNTS' : 'RATES';
  const code = `${meaning.toUpperCase()}_FIGURES:${proposed}`;
  const answer = report.mayAsk(code) ? (report.given(code) ?? proposed) : undefined;
  return { answer, ask: (line: PriceLine) => answer && line.ask(code, ['RATES', 'AMOUNTS'], meaning, proposed) };
}

/** Makes the row wait if one of its questions is open. */
export function requireAnswers({ table, asked }: PriceLine): void {
  const open = table.report.questions.find(({ code, answer }) => answer === undefined && asked.has(code));
  if (open) throw new Unanswered(open);
}
