// Some bank statements give the direction of a payment in a column of its own (`side`), with words such as "CR" and
// "DR". Such a word is called a mark. This file asks a program what unknown marks mean. For the pages, see
// mark-questions.ts.
// The `report` holds the questions and their answers. `given` returns the answer for this statement or an earlier one,
// and `require` throws while there is none. `isUnattended` means that a program imports, which is asked less.
import { compact, sortBy, uniq, without } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import { Unanswered, type Report } from '@jointly/tables';
import type { Direction } from '../list';
import type { Payment } from './entry';
import type { BankTable } from './meanings';
import { directionInSide, findPair } from './sides';

/** A program is asked only if the column has at most this many marks, or two usual ones. */
const mostMarksForProgram = 6;
/** A column with more different texts holds descriptions, not marks. */
const mostMarks = 150;

const opposites = { IN: 'OUT', OUT: 'IN' } as const;

export const toMark = (cellText: string): string => cellText.slice(0, 30).trim();

export const isUnknown = (mark: string): boolean => !directionInSide(mark);

/** Lists the marks of the payments, the most frequent first, and says which of them need an answer. */
export function surveyMarks(payments: readonly Payment[], table: BankTable) {
  const texts = payments.map(({ line }) => toMark(line.text('side')));
  const marks = sortByFrequency(texts.filter(Boolean)).slice(0, mostMarks);
  const areMainMarksUnknown = listMainMarks(texts, marks, table).some(isUnknown);
  // A rare "REV" among "CR" and "DR" gets a question of its own. That is needless if each amount has its mark beside
  // it, as in "250 CR", or if the column has no known mark at all.
  const mayIgnoreRareMarks = marks.every(isUnknown) || payments.every(({ written }) => written.mark);
  const unclearMarks = areMainMarksUnknown || !mayIgnoreRareMarks ? marks.filter(isUnknown) : [];
  return { marks, areMainMarksUnknown, unclearMarks };
}

/** Asks what the unknown marks mean, and returns the function that reads a cell of the column. */
export function markReader(payments: readonly Payment[], table: BankTable): (text: string) => Direction | undefined {
  const { marks, areMainMarksUnknown, unclearMarks } = surveyMarks(payments, table);
  if (areMainMarksUnknown) {
    const directions = askAboutMarks(marks, table.report);
    return (text) => directions.get(toMark(text));
  }
  const directions = askAboutEach(unclearMarks, 'OUT', table.report);
  return (text) => directionInSide(text) ?? directions.get(toMark(text));
}

/** What the answers to this file's questions say about a mark. A layout may still have them in its memory. */
export function recallMark(mark: string, report: Report): Direction | 'EITHER' | undefined {
  for (const direction of ['IN', 'OUT'] as const) {
    const answer = report.given(`MONEY_${direction}_TOO:${mark}`);
    if (report.given(`MONEY_${direction}`) === mark || answer === mark) return direction;
    if (answer) return answer === 'OPPOSITE' ? opposites[direction] : 'EITHER';
  }
  return undefined;
}

/**
 * Lists the marks without which the column can't be read: the two that fill most rows. Without such a pair, the column
 * may hold something else. All its marks then count if somebody has said that it has the directions, and else none.
 */
function listMainMarks(texts: readonly string[], marks: readonly string[], { report, chosen }: BankTable) {
  const pair = findPair(texts);
  if (pair.length > 0) return pair;
  const mayAsk = marks.length > 1 && (!report.isUnattended || marks.length <= mostMarksForProgram);
  const isColumnChosen = [...chosen.values(), ...report.questions.map(({ answer }) => answer)].includes('side');
  return (mayAsk && isColumnChosen) || report.given('MONEY_IN') ? marks : [];
}

/**
 * Asks for one mark of each direction, and then about each of the others. In place of a mark, the person can answer
 * NONE, or BOTH if all marks mean money in.
 */
function askAboutMarks(marks: readonly string[], report: Report) {
  // This statement may lack the mark that was chosen for an earlier one.
  const choose = (code: string, among: readonly string[], ...further: string[]) =>
    report.require(code, uniq(compact([...among, ...further, 'NONE', report.given(code)])), { text: among.join(', ') });
  const moneyIn = choose('MONEY_IN', marks, 'BOTH');
  // An answer that is remembered from an earlier statement implies nothing about this one's other marks.
  const isNewAnswer = report.earlier('MONEY_IN') !== moneyIn;
  if (moneyIn === 'BOTH') return askAboutEach(marks, 'IN', report, isNewAnswer);
  const others = without(marks, moneyIn);
  const isAnyOtherAnswered = others.some((mark) => report.given(`MONEY_OUT_TOO:${mark}`));
  const needsChoice = others.length > 1 && !isAnyOtherAnswered;
  const moneyOut = needsChoice || report.given('MONEY_OUT') ? choose('MONEY_OUT', others) : '';
  // Of two marks, choosing one for money in implies that the other means money out.
  const isImplied = isNewAnswer && marks.length === 2 && others.length === 1;
  const directions = askAboutEach(without(others, moneyOut), 'OUT', report, isImplied);
  if (moneyOut) directions.set(moneyOut, 'OUT');
  return directions.set(moneyIn, 'IN');
}

/**
 * Asks whether each mark has this direction too. The answer is the mark itself for yes, OPPOSITE for the other
 * direction, or EITHER if the mark shows none.
 * @param isImplied whether another answer says yes already. Yes is then proposed, so that the mark is remembered.
 */
function askAboutEach(marks: readonly string[], direction: Direction, report: Report, isImplied = false) {
  const directions = new Map<string, Direction>();
  let lacksAnswer = false;
  for (const text of marks) {
    const code = `MONEY_${direction}_TOO:${text}`;
    const proposed = isImplied ? text : undefined;
    const answer = report.isUnattended
      ? (report.given(code) ?? proposed)
      : report.ask(code, [text, 'OPPOSITE', 'EITHER'], { text }, proposed);
    lacksAnswer ||= !answer && !report.isUnattended;
    if (answer === text) directions.set(text, direction);
    if (answer === 'OPPOSITE') directions.set(text, opposites[direction]);
  }
  if (lacksAnswer) throw new Unanswered({ code: 'MONEY_OUT_TOO', values: {} });
  return directions;
}

/** Lists each text once, the most frequent first. */
function sortByFrequency(texts: readonly string[]): string[] {
  const mostFrequentFirst = sortBy([...groupBy(texts, (text) => text)], [([, occurrences]) => -occurrences.length]);
  return mostFrequentFirst.map(([text]) => text);
}
