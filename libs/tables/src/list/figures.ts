// Reads the figures of a list. The whole column is examined first, since one cell alone can be ambiguous.
import { once } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import { countFigureDecimals, intendedValue, writtenFigure, type Language, type WrittenFigure } from '../figure';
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
  const writtenFigures = cells.flatMap((cell) => (typeof cell === 'string' ? (writtenFigure(cell) ?? []) : []));
  const mark = marks[report.answerTo('DECIMAL_MARK') ?? ''] ?? findDecimalMark(writtenFigures, decimals);
  // The question shows the first ambiguous figure with its whole cell, since the figure may be only a part of the cell.
  // An example is a weight within a text, in a list whose prices have the other decimal mark.
  const describeFirstAmbiguity = once((text: string) => {
    const wholeCell = cells.find((cell) => typeof cell === 'string' && cell.includes(text)) ?? text;
    return { text, cell: textIn(wholeCell).slice(0, 80) };
  });
  return (cell: Cell): Figure | undefined => {
    if (typeof cell === 'number') return { isNegative: cell < 0, value: decimalText(Math.abs(cell)), words: '' };
    const figure = writtenFigure(cell);
    if (!figure) return undefined;
    // "1.250" has two possible values: 1250 and 1.25.
    const [first, second] = figure.values;
    const valueBy = (decimalMark?: string) => (second && second.mark === decimalMark ? second : first);
    // Until the person has answered, `require` throws and the row waits.
    const askForMark = () => marks[report.require('DECIMAL_MARK', ['DOT', 'COMMA'], describeFirstAmbiguity(cell))];
    // `intendedValue` goes by the language and the currency's decimals. It is undefined if these leave both values
    // open.
    const clearValue = decimals > 0 && mark ? valueBy(mark) : intendedValue(figure, decimals, language);
    const { value } = clearValue ?? valueBy(askForMark());
    const result = { isNegative: figure.isNegative, value, words: figure.words };
    if (second) report.ambiguousFigures.set(cell, result);
    return result;
  };
}

/** JavaScript writes very large and very small numbers with powers of ten. */
const decimalText = (value: number): string =>
  /e/.test(`${value}`) ? value.toFixed(6).replace(/\.?0+$/, '') : `${value}`;

type Mark = '.' | ',';

const oppositeMarks = { '.': ',', ',': '.' } as const;

/** Returns the decimal mark that a single figure proves, if it proves one. */
function inferDecimalMark({ values: [first, second] }: WrittenFigure, decimals: number): Mark | undefined {
  // A figure with one meaning shows the decimal mark, or else the separator of thousands, which is the other one.
  if (!second) return first.mark ?? (first.groupedBy && oppositeMarks[first.groupedBy]);
  // 1.255 has more decimals than the currency, so the mark separates groups.
  return second.mark && countFigureDecimals(second) > decimals ? oppositeMarks[second.mark] : undefined;
}

/** Finds the decimal mark of a list, if its figures show one and do not contradict each other. */
function findDecimalMark(figures: readonly WrittenFigure[], decimals: number): Mark | undefined {
  const provenMarks = new Set(figures.flatMap((figure) => inferDecimalMark(figure, decimals) ?? []));
  if (provenMarks.size > 0) return provenMarks.size === 1 ? [...provenMarks][0] : undefined;
  // Somebody who writes 250 without decimals does not write 1.25 as 1.250.
  const hasUnambiguousFigure =
    decimals < 3 && figures.some(({ values }) => values.length === 1 && Number(values[0].value) > 0);
  const ambiguousMark = figures.find(({ values }) => values.length === 2)?.values[1]?.mark;
  return hasUnambiguousFigure && ambiguousMark ? oppositeMarks[ambiguousMark] : undefined;
}
