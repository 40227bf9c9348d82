// Questions before a form is saved, such as "Was this recorded already?". The person answers with a tick in the form.
import { flatMapAsync, uniqBy } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { groupBy } from '@jointly/kernel';
import type { MemberVisit } from '../visit';
import { questionsAboutFigures } from './far-off';

/**
 * A question is a refusal that the person can overrule with a tick. The question's text is `formError.<code>`. The
 * label of its tick box is `frame.confirm.<code>`.
 */
export interface Question extends Refusal {
  /** Identifies what the tick confirms, such as an amount and a member. If it changes, the question comes again. */
  readonly answer: string;
}

/** Returns the questions about a form. The tick boxes for the answers are added to the form automatically. */
export type Ask = (form: FormData, visit: MemberVisit) => Question[] | Promise<Question[]>;

/**
 * Builds a question.
 * @param values the values in its text
 * @param path the field beside which it is shown
 */
export const question = (code: string, answer: string, values: Record<string, string>, path?: string): Question => ({
  code,
  answer,
  path: path ?? null,
  message: '',
  values: Object.entries(values).map(([name, text]) => ({ name, text })),
});

interface WithQuestions {
  readonly questions: readonly Ask[];
}

/** The value of a tick box has spaces between its answers, so an answer must contain none. */
const encodeAnswer = ({ answer }: Question): string => encodeURI(answer);

/**
 * Adds a field `asked` for each code among the questions, such as "FIGURE_FAR_OFF answer1 answer2". The page shows a
 * tick box for each of these fields. A ticked box sends the same value in the field `agreed`.
 */
function addTickBoxes(form: FormData, questions: readonly Question[]): void {
  const questionsByCode = groupBy(questions, ({ code }) => code);
  for (const [code, group] of questionsByCode) form.append('asked', [code, ...group.map(encodeAnswer)].join(' '));
}

function hasAgreedToAll(form: FormData, questions: readonly Question[]): boolean {
  const agreedAnswers = form.getAll('agreed').flatMap((value) => (value as string).split(' '));
  return questions.map(encodeAnswer).every((answer) => agreedAnswers.includes(answer));
}

/**
 * Returns the questions about a form, one for each field at most, or none if the person has agreed to all of them. It
 * also changes the form, so that the page can show it again with the tick boxes.
 * @param aboutRepeat the general question whether the same form was sent before
 */
export async function askQuestions(
  declaration: WithQuestions,
  form: FormData,
  visit: MemberVisit,
  aboutRepeat: readonly Question[] = [],
): Promise<Question[]> {
  const declaredQuestions = await flatMapAsync(declaration.questions, async (ask) => ask(form, visit));
  // A form's own question about a repeat can name the earlier entry, so it replaces the general one.
  const repeatQuestions = declaredQuestions.some(({ code }) => code.startsWith('REPEATED_')) ? [] : aboutRepeat;
  const figureQuestions = questionsAboutFigures(form, visit.format);
  const questions = uniqBy(
    [...declaredQuestions, ...repeatQuestions, ...figureQuestions],
    ({ path, code }) => path ?? code,
  );
  // The field `expected` holds the figures with which typed ones were just compared. It is not needed any more.
  form.delete('expected');
  addTickBoxes(form, questions);
  return hasAgreedToAll(form, questions) ? [] : questions;
}
