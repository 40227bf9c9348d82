// Finds out from a payment's status whether the bank has booked it. A known word only proposes the answer.
import type { Books } from '../list';
import { isCompleted, isNotCompleted } from './beside-bookings';
import type { BankLine } from './meanings';

/** Nothing is asked after so many known or unknown texts, nor about a long one. Such a column holds no statuses. */
const mostStatuses = 6;
const longestStatus = 60;

function readUsualStatus(text: string) {
  if (isNotCompleted(text)) return 'NOT_BOOKED';
  return isCompleted(text) ? 'BOOKED' : undefined;
}

/** Undefined while the status is unknown. A program is not asked about a known word. */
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
