// Some bank statements have a column with each payment's status, such as "Completed" or "Pending". This file finds out
// from it whether the bank has booked a payment. The person who imports gets one question for each text, such as
// `STATUS:Pending`. If the text is a known word, its usual meaning is proposed as the answer.
import type { Books } from '../list';
import { isCompleted, isNotCompleted } from './beside-bookings';
import type { BankLine } from './meanings';

/** The most questions about known texts, and the most about unknown ones. A column with more holds no statuses. */
const mostStatuses = 6;
/** A longer text is no status, so nothing is asked about it. */
const longestStatus = 60;

function readUsualStatus(text: string) {
  if (isNotCompleted(text)) return 'NOT_BOOKED';
  return isCompleted(text) ? 'BOOKED' : undefined;
}

/**
 * Returns BOOKED or NOT_BOOKED, or undefined while that is unknown. A known word gets a question only if a person
 * previews the import, or has answered it. An unknown word gets one only in a row that has a `day`.
 */
export function readStatus(line: BankLine, day: string | undefined, { isPreview }: Books) {
  const { report } = line.table;
  const text = line.text('status');
  if (text === '' || line.hasOwnChoice) return 'BOOKED';
  const code = `STATUS:${text}`;
  const usual = readUsualStatus(text);
  const isGiven = report.given(code) !== undefined;
  const isWorthAsking = usual ? isPreview || isGiven : day !== undefined;
  if (!isWorthAsking || text.length > longestStatus) return usual;
  const isAsked = report.questions.some((question) => question.code === code);
  if (!isAsked && countQuestions(line, usual !== undefined) >= mostStatuses) return usual;
  line.asked.add(code);
  return report.ask(code, ['BOOKED', 'NOT_BOOKED'], { row: line.place, text }, usual);
}

/** Counts the questions so far about known statuses, or those about unknown ones. */
const countQuestions = ({ table }: BankLine, areKnown: boolean): number =>
  table.report.questions.filter(
    ({ code, values }) => code.startsWith('STATUS:') && Boolean(readUsualStatus(`${values['text']}`)) === areKnown,
  ).length;
