// A bank can give its rows of balances and totals any text, so not all of them are recognised. If the person leaves out
// a row, they are asked whether only this row is no payment (`ONE`), or every row with the same text (`ALL`).
import { uniq } from 'es-toolkit';
import { wordsOf } from '@jointly/tables';
import { joinTextCells } from './line';
import type { BankLine, BankTable } from './meanings';

const mostQuestions = 6;

/**
 * Returns the words by which lines are compared. Digits are left out, since the text of a balance often has its day.
 */
function extractWords(line: BankLine): string {
  const start = joinTextCells(line)
    .replace(/[\d ]+/g, ' ')
    .slice(0, 240);
  return wordsOf(start).slice(0, 80).trim();
}

/** Returns the lines whose text the person has called no payment, for this list or an earlier one. */
export function askWhichAreNoPayments({ lines, leftOut, report }: BankTable): Set<BankLine> {
  const leftOutTexts = new Set(uniq(leftOut.map(extractWords)).slice(0, mostQuestions));
  const isCalledNoPayment = (line: BankLine): boolean => {
    const words = extractWords(line);
    const code = `SAME_TEXT:${words}`;
    if (words === '') return false;
    const isInQuestion = leftOutTexts.has(words) || report.given(code) === 'ALL';
    if (!isInQuestion) return false;
    const shownText = joinTextCells(line).slice(0, 60);
    const proposedAnswer = 'ONE';
    return report.ask(code, ['ONE', 'ALL'], { text: shownText }, proposedAnswer) === 'ALL';
  };
  return new Set([...leftOut, ...lines].filter(isCalledNoPayment));
}
