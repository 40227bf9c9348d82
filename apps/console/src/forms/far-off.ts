// Asks about a figure that is far from the expected one, such as 1,372 kg where 1.4 kg were ordered.
import { ifSet } from '@jointly/kernel';
import type { Formatter } from '../texts/formatter';
import { unclear } from '../texts/typed';
import { parsedField, readText } from './form-text';

/** What a page expects in one field. It travels in the form's field `expected`. */
export interface Expectation {
  readonly name: string;
  readonly label: string;
  /** The unit or the currency. */
  readonly unit?: string | undefined;
  /** The name of another field, if the expected figure depends on what is chosen there. */
  readonly by?: string | undefined;
  /** The expected figure for each choice in the field `by`. Without `by`, the only figure has the key `''`. */
  readonly figures: Readonly<Record<string, string | undefined>>;
  /** No question is asked if neither the typed nor the expected figure is above this. */
  readonly usualUpTo?: number | undefined;
}

/**
 * A figure is far off if it is over five times, or under a fifth of, the expected one. A misplaced decimal mark changes
 * a figure tenfold. The factor is lower than ten, because the true figure may differ from the expected one as well.
 */
const farFactor = 5;

const questionCode = 'FIGURE_FAR_OFF';

/** Whether a typed figure is far from the expected one. It never is if either is zero, which people mean on purpose. */
function isFar(figure: number, expectedFigure: number, usualUpTo = 0): boolean {
  const low = Math.min(figure, expectedFigure);
  const high = Math.max(figure, expectedFigure);
  return low > 0 && high > low * farFactor && high > usualUpTo;
}

/** Reads a typed figure. The field `price.amount` has its currency in `price.currency`, or unit in `price.unit`. */
export function readTypedFigure(form: FormData, name: string, format: Formatter) {
  const readSibling = (field: string) => readText(form, name.replace(/\w+$/, field));
  const currency = readSibling('currency');
  const unit = readSibling('unit') || undefined;
  return format.read(readText(form, name), currency ? { currency, isPrice: true } : ifSet({ unit }));
}

/**
 * Returns the question about one field, or an empty list if its figure is plausible. The question's `answer` contains
 * the typed figure, so a confirmation does not hold for another figure.
 */
function askAbout({ name, label, unit, by, figures, usualUpTo }: Expectation, form: FormData, format: Formatter) {
  const choice = by ? readText(form, by) : '';
  const figure = readTypedFigure(form, name, format);
  const expectedFigure = figures[choice];
  if (expectedFigure === undefined) return [];
  // The API says what is wrong with an unclear figure.
  if (typeof figure !== 'string') return [];
  if (!isFar(Number(figure), Number(expectedFigure), usualUpTo)) return [];
  const write = (value: string) => {
    // Somebody who typed 1,372 and meant 1.372 would not notice the mistake in "1,372 kg", so it is written "1372 kg".
    // From a million on, a figure has two separators, which nobody mistakes for a decimal mark.
    const options = { useGrouping: Number(value) >= 1_000_000 };
    return unit ? format.quantity({ value, unit }, options) : format.number(value, options);
  };
  const question = unclear(questionCode, { label, figure: write(figure), expected: write(expectedFigure) });
  return { ...question, path: name, answer: `${name}=${choice}:${figure}` };
}

/** Lists the questions about all far-off figures of a form. */
export function questionsAboutFigures(form: FormData, format: Formatter) {
  return form.getAll('expected').flatMap((json) => askAbout(parsedField(json) as Expectation, form, format));
}
