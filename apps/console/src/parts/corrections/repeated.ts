// Asks before the same figure is recorded a second time for the same party.
import Decimal from 'decimal.js';
import { readText } from '../../forms/form-text';
import { question, type Question } from '../../forms/questions';
import { joinWithCommas } from '../../texts/join';
import type { Visit } from '../../visit';
import { isPlainDecimal } from '../../texts/decimals';

/** Whether the form corrects an earlier entry. A correction replaces that entry, so it is never a repeat. */
export const isCorrection = (form: FormData): boolean => readText(form, 'corrects') !== '';

/**
 * Whether the figure typed at `path`, such as "amount.amount", equals the recorded figure. It is false for a figure
 * that can't be read.
 */
export function hasFigure(form: FormData, { format }: Visit, path: string, recorded: string): boolean {
  // "price.amount" has its currency in "price.currency", and "weight.value" has its unit in "weight.unit".
  const measure = path.endsWith('amount')
    ? { currency: readText(form, path.replace(/amount$/, 'currency')) }
    : { unit: readText(form, path.replace(/value$/, 'unit')) };
  const typed = format.read(readText(form, path), measure);
  return isPlainDecimal(typed) && new Decimal(typed).eq(recorded);
}

/**
 * Asks whether to record an entry again, if `count` equal entries exist. `words` describe the entry. The person's
 * confirmation holds only for this count, so the question returns for each further repeat.
 */
export const askAboutRepeated = (count: number, ...words: (string | null | undefined)[]): Question[] => {
  const entry = joinWithCommas(...words.map((word) => word ?? undefined));
  return count > 0 ? [question('REPEATED_RECORD', `${count}:${entry}`, { entry })] : [];
};
