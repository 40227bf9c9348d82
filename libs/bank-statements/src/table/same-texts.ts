// A bank can call its balances and totals anything. Whoever leaves out such a row can say that its text means no payment.
import { uniq } from 'es-toolkit';
import { wordsOf } from '@jointly/tables';
import { joinTextCells } from './line';
import type { BankLine, BankTable } from './meanings';

const mostAsked = 6;

/** The text of a balance often has its day, so digits do not count. */
const extractWords = (line: BankLine): string => wordsOf(joinTextCells(line).replace(/\d/g, ' ')).slice(0, 80).trim();

/** The lines whose text the person has called no payment, for this list or an earlier one. */
export function askWhichAreNoPayments({ lines, leftOut, report }: BankTable): Set<BankLine> {
  const leftOutTexts = new Set(uniq(leftOut.map(extractWords)).slice(0, mostAsked));
  const isCalledNoPayment = (line: BankLine): boolean => {
    const words = extractWords(line);
    const code = `SAME_TEXT:${words}`;
    if (!words || (!leftOutTexts.has(words) && report.given(code) !== 'ALL')) return false;
    return report.ask(code, ['ONE', 'ALL'], { text: joinTextCells(line).slice(0, 60) }, 'ONE') === 'ALL';
  };
  return new Set([...leftOut, ...lines].filter(isCalledNoPayment));
}
