// Reads numbers that people typed into forms.
import { Decimal } from 'decimal.js';
import { currencyDigits, isCurrency } from '@jointly/kernel';
import { translatorFor, type NameIn } from '@jointly/languages';
import { typedFigure, usualDecimals, type FigureField, type Language } from '@jointly/tables';
import type { Expected, Unclear } from '@jointly/console-contract';

/** Builds the console's refusal of a typed text that is unreadable or ambiguous. Its text is `formError.<code>`. */
export function unclear(code: NameIn<'formError'>, values: Readonly<Record<string, string>>): Unclear {
  const namedValues = Object.entries(values).map(([name, text]) => ({ name, text }));
  return { code, message: translatorFor('en')(`formError.${code}`, values), values: namedValues };
}

/** The API keeps six decimals. */
const mostDecimals = 6;

/**
 * Describes a form field for the parser of figures. `of` is the currency or the unit that may be typed with the figure.
 * `decimals` is the usual number of decimals, and `mostDecimals` is the largest number that is accepted. A unit that is
 * counted, such as pieces, allows no decimals.
 */
function toFigureField({ unit, currency, isPrice, isWhole }: Expected, language: Language): FigureField {
  if (isWhole) return { of: undefined, decimals: 0, language };
  // An unknown currency is ignored here. The API refuses it, and says what is wrong.
  if (currency !== undefined && isCurrency(currency))
    return { of: { currency }, decimals: currencyDigits(currency), ...(isPrice && { mostDecimals }), language };
  if (unit === undefined) return { of: undefined, mostDecimals, language };
  return { of: { unit }, ...(usualDecimals(unit) > 0 && { mostDecimals }), language };
}

/** Matches a per cent sign, in its Latin, Arabic or wide form, at the start or the end. */
const percentSign = /^\s*[%٪％]|[%٪％]\s*$/;

/** Matches what marks a figure as negative: dashes, the minus sign, and the brackets that accountants use. */
export const negativeMarks = /[\p{Pd}−()]/gu;

/** Reads a typed number as decimal text for the API. If it is ambiguous, `format` writes its possible meanings. */
export function readFigure(
  typed: string,
  expected: Expected,
  language: Language,
  format: (value: string) => string,
): string | Unclear {
  if (expected.isPercent) {
    const percent = readFigure(typed.replace(percentSign, '').trim(), {}, language, format);
    return typeof percent === 'string' ? new Decimal(percent).div(100).toFixed() : percent;
  }
  const field = toFigureField(expected, language);
  const reading = typedFigure(typed, field);
  // The reading has a `value`, or two possible values in `either`, or the exceeded `mostDecimals`, or what is `wrong`.
  if ('value' in reading) return reading.value;
  if ('either' in reading) {
    const [first, second] = reading.either;
    return unclear('FIGURE_IN_TWO_WAYS', { typed, one: format(first), other: format(second) });
  }
  if ('mostDecimals' in reading) return unclear('FIGURE_TOO_FINE', { typed, decimals: `${reading.mostDecimals}` });
  // The parser refuses negative figures. If the field allows them, the figure is read without its sign and negated.
  if (reading.wrong === 'NEGATIVE' && expected.isSigned) {
    const magnitude = readFigure(typed.replace(negativeMarks, ''), { ...expected, isSigned: false }, language, format);
    return typeof magnitude === 'string' ? new Decimal(magnitude).neg().toFixed() : magnitude;
  }
  return unclear(reading.wrong === 'NEGATIVE' ? 'FIGURE_BELOW_ZERO' : 'NOT_A_FIGURE', { typed });
}
