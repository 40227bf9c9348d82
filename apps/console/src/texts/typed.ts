// Reads numbers that people typed into forms.
import { Decimal } from 'decimal.js';
import { currencyDigits, isCurrency } from '@jointly/kernel';
import { translatorFor, type NameIn } from '@jointly/languages';
import { typedFigure, usualDecimals, type FigureField, type Language } from '@jointly/tables';
import type { Expected, Unclear } from '@jointly/console-contract';

/** Builds a refusal that the console makes itself. Its text is `formError.<code>`. */
export function unclear(code: NameIn<'formError'>, values: Readonly<Record<string, string>>): Unclear {
  const named = Object.entries(values).map(([name, text]) => ({ name, text }));
  return { code, message: translatorFor('en')(`formError.${code}`, values), values: named };
}

/** The API keeps six decimals. */
const mostDecimals = 6;

/** `decimals` is the usual number of decimals, and `mostDecimals` the largest that is accepted. Pieces have none. */
function toFigureField({ unit, currency, isPrice, isWhole }: Expected, language: Language): FigureField {
  if (isWhole) return { of: undefined, decimals: 0, language };
  // The API says what is wrong with a currency that somebody mistyped.
  if (currency !== undefined && isCurrency(currency))
    return { of: { currency }, decimals: currencyDigits(currency), ...(isPrice && { mostDecimals }), language };
  if (unit === undefined) return { of: undefined, mostDecimals, language };
  return { of: { unit }, ...(usualDecimals(unit) > 0 && { mostDecimals }), language };
}

/** Matches a per cent sign, in its Latin, Arabic or wide form, at the start or the end. */
const percentSign = /^\s*[%٪％]|[%٪％]\s*$/;

/** Matches what marks a figure as negative: dashes, the minus sign, and the brackets that accountants use. */
const negativeMarks = /[\p{Pd}−()]/gu;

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
  if ('value' in reading) return reading.value;
  if ('either' in reading) {
    const [first, second] = reading.either;
    return unclear('FIGURE_IN_TWO_WAYS', { typed, one: format(first), other: format(second) });
  }
  if ('mostDecimals' in reading) return unclear('FIGURE_TOO_FINE', { typed, decimals: `${reading.mostDecimals}` });
  if (reading.wrong === 'NEGATIVE' && expected.isSigned) {
    const magnitude = readFigure(typed.replace(negativeMarks, ''), { ...expected, isSigned: false }, language, format);
    return typeof magnitude === 'string' ? new Decimal(magnitude).neg().toFixed() : magnitude;
  }
  return unclear(reading.wrong === 'NEGATIVE' ? 'FIGURE_BELOW_ZERO' : 'NOT_A_FIGURE', { typed });
}
