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
  /** The field whose choice says which of the `figures` is expected. Without it, there is one figure, under `''`. */
  readonly by?: string | undefined;
  readonly figures: Readonly<Record<string, string | undefined>>;
  /** No question is asked if neither figure is above this. */
  readonly usualUpTo?: number | undefined;
}

/** A misplaced decimal mark changes a figure tenfold, and the true figure may differ from the expected one as well. */
const farFactor = 5;

const code = 'FIGURE_FAR_OFF';

/** Zero is never far: people write it on purpose, and it gives no scale. */
function isFar(figure: number, expected: number, usualUpTo = 0): boolean {
  const low = Math.min(figure, expected);
  const high = Math.max(figure, expected);
  return low > 0 && high > low * farFactor && high > usualUpTo;
}

/** Reads a typed figure. That of `price.amount` is in the currency of `price.currency`, or the unit of `price.unit`. */
function readTypedFigure(form: FormData, name: string, format: Formatter) {
  const readSibling = (field: string) => readText(form, name.replace(/\w+$/, field));
  const currency = readSibling('currency');
  const unit = readSibling('unit') || undefined;
  return format.read(readText(form, name), currency ? { currency, isPrice: true } : ifSet({ unit }));
}

/** Returns the question about one field, if there is one, with the answer that confirms this very figure. */
function askAbout({ name, label, unit, by, figures, usualUpTo }: Expectation, form: FormData, format: Formatter) {
  const choice = by ? readText(form, by) : '';
  const figure = readTypedFigure(form, name, format);
  const expected = figures[choice];
  if (expected === undefined) return [];
  // The API says what is wrong with an unclear figure.
  if (typeof figure !== 'string' || !isFar(Number(figure), Number(expected), usualUpTo)) return [];
  const write = (value: string) => {
    // Whoever typed 1,372 for 1.372 would take "1,372 kg" for right. Two separators can't be a decimal mark.
    const options = { useGrouping: Number(value) >= 1_000_000 };
    return unit ? format.quantity({ value, unit }, options) : format.number(value, options);
  };
  const question = unclear(code, { label, figure: write(figure), expected: write(expected) });
  return { ...question, path: name, answer: `${name}=${choice}:${figure}` };
}

/** Lists the questions about all far-off figures of a form. */
export function questionsAboutFigures(form: FormData, format: Formatter) {
  return form.getAll('expected').flatMap((json) => askAbout(parsedField(json) as Expectation, form, format));
}
