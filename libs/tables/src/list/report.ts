import type { ListChoices } from '../choices';
import type { Question, Remark } from './reading';

type Answers = NonNullable<ListChoices['answers']>;

/** Ends the reading of a row, or of a list, that needs an answer. */
export class Unanswered extends Error {
  constructor(readonly remark: Remark) {
    super(remark.code);
  }
}

/** Undefined if the reading needs an answer first. */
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
  /** The three lists together, as a reading contains them. */
  readonly told = { faults: this.faults, notes: this.notes, questions: this.questions };

  private readonly answers;

  /** @param usual the answers for an earlier list */
  constructor(
    answers: Answers = [],
    private usual: Answers = [],
  ) {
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

  /** What the person said about this very list. It counts before what the cells suggest. */
  answerTo(code: string): string | undefined {
    return this.answers.get(code);
  }

  /** What the person said about this list, or else about an earlier one. */
  given(code: string): string | undefined {
    return this.answerTo(code) ?? this.earlier(code);
  }

  /** What the person said about an earlier list. */
  earlier(code: string): string | undefined {
    return this.usual.find(({ question }) => question === code)?.answer;
  }

  /** The answer for an earlier list does not fit this one. */
  forget(code: string): void {
    this.usual = this.usual.filter(({ question }) => question !== code);
  }

  /** Asks a question even if it was answered, since that answer did not settle it. */
  askAgain(code: string, options: readonly string[], values: Remark['values']): void {
    if (!this.questions.some((question) => question.code === code))
      this.questions.push({ code, options, values, answer: undefined });
  }

  /**
   * The answer, now or for an earlier list. While there is none, the list can't be imported. A question is asked once.
   * @param code for several questions of one kind, followed by their subject: "TAX_KEY:2"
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
    if (!this.questions.some((question) => question.code === code))
      this.questions.push({ code, options, values, answer });
    return answer;
  }

  /** As `ask`, but without an answer the row waits. Outside a row's reader, all rows of the table wait. */
  require<Option extends string>(
    code: string,
    options: readonly Option[],
    values: Remark['values'] = {},
    proposed?: Option,
  ): Option {
    const answer = this.ask(code, options, values, proposed);
    if (answer === undefined) throw new Unanswered({ code, values });
    return answer;
  }
}
