// Reads the figures of a list. The whole column is examined first, since one cell alone can be ambiguous.
import { once } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { decimalsIn, intendedValue, writtenFigure, type Language, type WrittenFigure } from '../figure';
import type { Report } from './report';

export interface Figure {
  readonly isNegative: boolean;
  readonly value: string;
  /** The text beside it, such as a currency or "CR". */
  readonly words: string;
}

const marks: Readonly<Record<string, string>> = { DOT: '.', COMMA: ',' };

/**
 * Finds out which decimal mark the list uses, and returns a function that reads a cell.
 * @param decimals the usual number of decimals in the currency
 */
export function figureReader(cells: readonly Cell[], decimals: number, language: Language, report: Report) {
  const written = cells.flatMap((cell) => (typeof cell === 'string' ? (writtenFigure(cell) ?? []) : []));
  const mark = marks[report.answerTo('DECIMAL_MARK') ?? ''] ?? findDecimalMark(written, decimals);
  // A figure can be a part of a cell, such as a weight in a list whose prices have the other mark.
  const ambiguity = once((text: string) => {
    const whole = cells.find((cell) => typeof cell === 'string' && cell.includes(text)) ?? text;
    return { text, cell: textIn(whole).slice(0, 80) };
  });
  return (cell: Cell): Figure | undefined => {
    if (typeof cell === 'number') return { isNegative: cell < 0, value: decimalText(Math.abs(cell)), words: '' };
    const figure = writtenFigure(cell);
    if (!figure) return undefined;
    // "1.250" has two possible values: 1250 and 1.25.
    const [first, second] = figure.values;
    const valueBy = (decimalMark?: string) => (second && second.mark === decimalMark ? second : first!);
    const { value } =
      (decimals > 0 && mark ? valueBy(mark) : intendedValue(figure, decimals, language)) ??
      valueBy(marks[report.require('DECIMAL_MARK', ['DOT', 'COMMA'], ambiguity(cell))]);
    return { isNegative: figure.isNegative, value, words: figure.words };
  };
}

/** JavaScript writes very large and very small numbers with powers of ten. */
const decimalText = (value: number): string =>
  /e/.test(`${value}`) ? value.toFixed(6).replace(/\.?0+$/, '') : `${value}`;

/** The decimal mark, if the figures show it. */
function findDecimalMark(all: readonly WrittenFigure[], decimals: number): '.' | ',' | undefined {
  const otherMark = (mark: '.' | ',') => (mark === '.' ? ',' : '.');
  const shown = all.flatMap<'.' | ','>(({ values: [first, second] }) => {
    if (!first) return [];
    // A figure with one meaning shows the decimal mark, or else the separator of thousands, which is the other one.
    if (!second) return first.mark ? [first.mark] : first.groupedBy ? [otherMark(first.groupedBy)] : [];
    // 1.255 has more decimals than the currency, so the mark separates groups.
    return decimalsIn(second) > decimals ? [otherMark(second.mark!)] : [];
  });
  const found = new Set(shown);
  if (found.size > 0) return found.size === 1 ? [...found][0] : undefined;
  // Somebody who writes 250 without decimals does not write 1.25 as 1.250.
  const isPlain = decimals < 3 && all.some(({ values }) => values.length === 1 && Number(values[0]!.value) > 0);
  const ambiguous = all.find(({ values }) => values.length === 2)?.values[1];
  return isPlain && ambiguous ? otherMark(ambiguous.mark!) : undefined;
}
