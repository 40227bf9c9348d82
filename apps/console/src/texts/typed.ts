// Reads numbers that people typed into forms.
import { Decimal } from 'decimal.js';
import { currencyDigits, isCurrency } from '@jointly/kernel';
import { translatorFor, type NameIn } from '@jointly/languages';
import { typedFigure, usualDecimals, type FigureField, type Language } from '@jointly/tables';
import type { Expected, Unclear } from '@jointly/console-contract';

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

/** Reads a typed number for the API. `format` shows its possible meanings. */
export function readFigure(
  typed: string,
  asked: Expected,
  language: Language,
  format: (value: string) => string,
): string | Unclear {
  if (asked.isPercent) {
    const percent = readFigure(typed.replace(/^\s*[%٪％]|[%٪％]\s*$/, '').trim(), {}, language, format);
    return typeof percent === 'string' ? new Decimal(percent).div(100).toFixed() : percent;
  }
  const field = toFigureField(asked, language);
  const read = typedFigure(typed, field);
  if ('value' in read) return read.value;
  if ('either' in read) {
    const [one, other] = read.either;
    return unclear('FIGURE_IN_TWO_WAYS', { typed, one: format(one), other: format(other) });
  }
  if ('mostDecimals' in read) return unclear('FIGURE_TOO_FINE', { typed, decimals: `${read.mostDecimals}` });
  if (read.wrong === 'NEGATIVE' && asked.isSigned) {
    const size = readFigure(typed.replace(/[\p{Pd}−()]/gu, ''), { ...asked, isSigned: false }, language, format);
    return typeof size === 'string' ? new Decimal(size).neg().toFixed() : size;
  }
  return unclear(read.wrong === 'NEGATIVE' ? 'FIGURE_BELOW_ZERO' : 'NOT_A_FIGURE', { typed });
}
