// A question never pauses the reading. It is added to the report, and shown afterwards. The list is then read again
// from its start, with a new report that has all answers so far.
import type { Cell } from '../cell';
import type { ListChoices } from '../choices';
import type { Check, Question, Remark } from './reading';

type Answers = NonNullable<ListChoices['answers']>;

/** Further questions are asked once these are answered. */
const mostQuestions = 500;

/** Ends the reading of a row, or of a list, that needs an answer. */
export class Unanswered extends Error {
  override readonly name = 'Unanswered';

  /** The pages and the server are bundled apart, and each has its own copy of this class. */
  static override [Symbol.hasInstance](error: unknown): boolean {
    return error instanceof Error && error.name === 'Unanswered';
  }

  constructor(readonly remark: Remark) {
    super(remark.code);
  }
}

/** Returns the result of `read`, or undefined if `read` stops at a question that has no answer yet. */
export function unlessUnanswered<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Unanswered) return undefined;
    throw error;
  }
}

/** Collects what the person is told and asked about a list as a whole. */
export class Report {
  readonly faults: Remark[] = [];
  readonly notes: Remark[] = [];
  readonly questions: Question[] = [];
  readonly checks: Check[] = [];
  /** These lists together, as a reading contains them. */
  readonly told = { faults: this.faults, notes: this.notes, questions: this.questions, checks: this.checks };
  /** How the figures were read that have two possible values, such as "1.250". */
  readonly ambiguousFigures = new Map<Cell, { value: string; isNegative: boolean }>();

  /** Whether a list with the same headings was imported before. */
  readonly isKnownLayout: boolean;

  private readonly answers;

  /**
   * @param earlierAnswers the answers for an earlier list with the same headings
   * @param isUnattended whether a program imports the list
   */
  constructor(
    answers: Answers = [],
    private earlierAnswers?: Answers,
    readonly isUnattended = false,
  ) {
    this.isKnownLayout = earlierAnswers !== undefined;
    // Of two answers to one question, the first counts.
    this.answers = new Map(answers.toReversed().map(({ question, answer }) => [question, answer]));
  }

  note(code: string, values: Remark['values'] = {}): void {
    this.notes.push({ code, values });
  }

  /** Says why the list can't be imported. */
  fail(code: string, values: Remark['values'] = {}): void {
    this.faults.push({ code, values });
  }

  /** Counts a comparison with something that the list says twice, and returns `fits`. */
  count(code: Check['code'], fits: boolean): boolean {
    const check = this.checks.find((counted) => counted.code === code) ?? { code, passed: 0, failed: 0 };
    if (!this.checks.includes(check)) this.checks.push(check);
    check[fits ? 'passed' : 'failed']++;
    return fits;
  }

  /** Returns the person's answer for this very list. Callers prefer it to what the cells suggest. */
  answerTo(code: string): string | undefined {
    return this.answers.get(code);
  }

  /** What the person said about this list, or else about an earlier one. */
  given(code: string): string | undefined {
    return this.answerTo(code) ?? this.earlier(code);
  }

  /** What the person said about an earlier list. */
  earlier(code: string): string | undefined {
    return this.earlierAnswers?.find(({ question }) => question === code)?.answer;
  }

  /** Discards the answer for an earlier list, if that answer does not fit this list. */
  forget(code: string): void {
    this.earlierAnswers = this.earlierAnswers?.filter(({ question }) => question !== code);
  }

  /** Asks a question even if it was answered, since that answer did not settle it. */
  askAgain(code: string, options: readonly string[], values: Remark['values']): void {
    if (!this.questions.some((question) => question.code === code))
      this.questions.push({ code, options, values, answer: undefined });
  }

  /**
   * Adds a question to the report, unless it is there already. Returns the answer for this list, or else that for an
   * earlier list, or else undefined. While a question has no answer, the list can't be imported.
   * @param code names the question. Several questions of one kind add their subject, as in "TAX_KEY:2".
   * @param options are the valid answers. If there are none, the person types the answer.
   * @param proposed is shown as the answer, and counts until the person gives another
   */
  ask<Option extends string>(
    code: string,
    options: readonly Option[],
    values: Remark['values'] = {},
    proposed?: Option,
  ) {
    const candidate = this.given(code) ?? proposed;
    const answer =
      options.length > 0 ? options.find((option) => option === candidate) : (candidate as Option | undefined);
    const comesLater =
      answer === undefined &&
      this.questions.length >= mostQuestions &&
      this.questions.some((question) => question.answer === undefined);
    if (!comesLater && !this.questions.some((question) => question.code === code))
      this.questions.push({ code, options, values, answer });
    return answer;
  }

  /** Whether a person is there to answer, or a program has sent the answer. */
  mayAsk(code: string): boolean {
    return !this.isUnattended || Boolean(this.given(code));
  }

  /** Asks as `ask` does. A program that sent no answer is not stopped, and gets a note with the question's code. */
  askPerson<Option extends string>(code: string, options: readonly Option[], values: Remark['values']) {
    if (this.mayAsk(code)) return this.ask(code, options, values);
    if (!this.notes.some((note) => note.code === code)) this.note(code, values);
    return undefined;
  }

  /**
   * Asks as `ask` does, but throws `Unanswered` if there is no answer. The row that is being read then waits for the
   * answer. If no row is being read yet, all rows of the table wait.
   */
  require<Option extends string>(
    code: string,
    options: readonly Option[],
    values: Remark['values'] = {},
    proposed?: Option,
  ): Option {
    const answer = this.ask(code, options, values, proposed);
    if (answer !== undefined) return answer;
    // The answer that an earlier row proposed does not hold for this one, so the question is open.
    const index = this.questions.findIndex((question) => question.code === code && question.answer !== undefined);
    if (index >= 0 && this.given(code) === undefined) this.questions[index] = { code, options, values, answer };
    throw new Unanswered({ code, values });
  }
}
