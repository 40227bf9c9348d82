// Some bank statements give the direction of a payment in a column of its own (`side`), with texts such as "CR" and
// "DR". Such a text is called a mark. A person who imports on the pages gets one question for each mark, such as
// `DIRECTION:CR`. If the mark is a known word, its usual meaning is proposed as the answer. The answer EITHER leaves
// the direction to the row's sign or balance.
//
// The `report` holds the questions. `given` returns an answer that was sent, and `ask` lists a question and returns its
// answer, or else the proposed one. `isUnattended` means that a program imports, and not a person.
import { Unanswered, type Report } from '@jointly/tables';
import type { Direction } from '../list';
import { directions, toDirection } from './choices';
import type { Payment } from './entry';
import { isUnknown, recallMark, surveyMarks, toMark } from './marks';
import type { BankLine, BankTable } from './meanings';
import { directionInSide } from './sides';

/**
 * The most marks whose question is shown although its answer is proposed. It is lower if the amounts have signs too.
 */
const mostProposals = { besideSigns: 4, alone: 12 };

/** Long texts that begin alike share a question, unless their later words name different directions. */
function toCode(text: string): string {
  const mark = toMark(text);
  const usual = directionInSide(text);
  return usual === directionInSide(mark) ? `DIRECTION:${mark}` : `DIRECTION:${mark}:${usual}`;
}

export const givenForMark = (line: BankLine): string | undefined => line.table.report.given(toCode(line.text('side')));

/** The answer that counts for a line's mark, even if it is only proposed. */
export function answerToMark(line: BankLine): string | undefined {
  const code = toCode(line.text('side'));
  return line.table.report.questions.find((question) => question.code === code)?.answer;
}

/**
 * Asks about the marks of the payments, and returns the function that reads a cell of the column. A program is asked
 * nothing, but the answers that it sends count.
 * @param needsAnswers whether the statement can't be read without the column
 */
export function askAboutEachMark(payments: readonly Payment[], table: BankTable, needsAnswers: boolean) {
  const { report } = table;
  const { marks, unclearMarks } = surveyMarks(payments, table);
  const shownMarks = report.isUnattended ? [] : pickShownMarks(marks, report, needsAnswers);
  const answers = new Map<string, string | undefined>();
  for (const { line } of payments) {
    const text = line.text('side');
    const mark = toMark(text);
    const code = toCode(text);
    if (!mark || !(shownMarks.includes(mark) || report.given(code))) continue;
    line.asked.add(code);
    const recalled = needsAnswers ? recallMark(mark, report) : undefined;
    const fallback = needsAnswers && unclearMarks.includes(mark) ? undefined : 'EITHER';
    const proposed = recalled ?? directionInSide(text) ?? fallback;
    const values = { row: line.place, heading: table.headingFor('side'), text: mark };
    answers.set(code, report.ask(code, [...directions, 'EITHER'], values, proposed));
  }
  if ([...answers.values()].includes(undefined)) throw new Unanswered({ code: 'DIRECTION', values: {} });
  return (text: string): Direction | undefined =>
    answers.has(toCode(text)) ? toDirection(answers.get(toCode(text))) : directionInSide(text);
}

function pickShownMarks(marks: readonly string[], report: Report, needsAnswers: boolean): readonly string[] {
  const { alone, besideSigns } = mostProposals;
  if (needsAnswers) return marks.filter((mark, index) => index < alone || isUnknown(mark) || recallMark(mark, report));
  return marks.length <= besideSigns ? marks : marks.filter((mark) => !isUnknown(mark)).slice(0, besideSigns);
}
