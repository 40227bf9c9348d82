// Questions before a form is saved, such as "Was this recorded already?". The person answers with a tick in the form.
import { flatMapAsync, uniqBy } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { groupBy } from '@jointly/kernel';
import type { MemberVisit } from '../visit';
import { questionsAboutFigures } from './far-off';

/** Its text is `formError.<code>`, and that of its tick box `frame.confirm.<code>`. */
export interface Question extends Refusal {
  /** What a tick agrees to, such as this amount from this member. If it changes, the question comes again. */
  readonly answer: string;
}

/** Gives the questions about a form. The form needs no field for the answers. */
export type Ask = (form: FormData, visit: MemberVisit) => Question[] | Promise<Question[]>;

/** @param values the values in its text */
export const question = (code: string, answer: string, values: Record<string, string>, path?: string): Question => ({
  code,
  answer,
  path: path ?? null,
  message: '',
  values: Object.entries(values).map(([name, text]) => ({ name, text })),
});

/**
 * All questions about a form, one for each field at most. There are none if the person has agreed to each of them. The
 * form's field `asked` gets the value of each tick box: a code and the answers to it.
 */
export async function findOpenQuestions(
  declaration: { readonly questions: readonly Ask[] },
  form: FormData,
  visit: MemberVisit,
  aboutRepeat: readonly Question[] = [],
): Promise<Question[]> {
  const own = await flatMapAsync(declaration.questions, async (ask) => ask(form, visit));
  // A form's own question about a repeat can name the earlier entry.
  const repeats = own.some(({ code }) => code.startsWith('REPEATED_')) ? [] : aboutRepeat;
  const questions = uniqBy(
    [...own, ...repeats, ...questionsAboutFigures(form, visit.format)],
    ({ path, code }) => path ?? code,
  );
  const agreed = form.getAll('agreed').flatMap((value) => (value as string).split(' '));
  const toWord = ({ answer }: Question) => encodeURI(answer);
  for (const [code, all] of groupBy(questions, (one) => one.code))
    form.append('asked', [code, ...all.map(toWord)].join(' '));
  return questions.every((one) => agreed.includes(toWord(one))) ? [] : questions;
}
