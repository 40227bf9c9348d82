// Asks before the same figure is recorded a second time for the same party.
import Decimal from 'decimal.js';
import { readText } from '../../forms/form-text';
import { question, type Question } from '../../forms/questions';
import { joinWithCommas } from '../../texts/join';
import type { Visit } from '../../visit';

/** A correction replaces its entry, so it repeats nothing. */
export const isCorrection = (form: FormData): boolean =>
  readText(form, 'corrects') !== '' || readText(form, 'costId') !== '';

/**
 * Whether the field at `path`, such as "amount.amount", has this figure. The API says what is wrong with an unclear
 * one.
 */
export function hasFigure(form: FormData, { format }: Visit, path: string, recorded: string): boolean {
  // "price.amount" has its currency in "price.currency", and "weight.value" has its unit in "weight.unit".
  const measure = path.endsWith('amount')
    ? { currency: readText(form, path.replace(/amount$/, 'currency')) }
    : { unit: readText(form, path.replace(/value$/, 'unit')) };
  const typed = format.read(readText(form, path), measure);
  return typeof typed === 'string' && /^\d+(\.\d+)?$/.test(typed) && new Decimal(typed).eq(recorded);
}

/**
 * Asks whether to record an entry again, if `count` such entries exist. `words` describe it. The person's answer holds
 * only for this count, so a further entry is asked about again.
 */
export const askAboutRepeated = (count: number, ...words: (string | null | undefined)[]): Question[] => {
  const entry = joinWithCommas(...words.map((word) => word ?? undefined));
  return count > 0 ? [question('REPEATED_RECORD', `${count}:${entry}`, { entry })] : [];
};
