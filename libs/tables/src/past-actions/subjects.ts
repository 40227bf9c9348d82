// A question's code can name what it is about, as in "MEMBER:alder". Questions with the same code share one answer.
import { isMonthName } from '../day';
import { writtenFigure } from '../figure';
import { wordsOf } from '../headings';
import type { Remark } from '../list/reading';
import type { Line, Table } from './meanings';

export const toSubject = (text: string): string => wordsOf(text).slice(0, 80);

/** Gives a further sheet a question of its own, unless its name is only a year or a month. */
export function forSheet(code: string, { prefix }: Table): string {
  const words = toSubject(prefix).match(/\p{L}+/gu) ?? [];
  const topic = words
    .filter((word) => !isMonthName(word))
    .join(' ')
    .slice(0, 60);
  return topic ? `${code}:${topic}` : code;
}

/** Whether the unit or the currency in a heading holds for the figures below it. Only a person can deny that. */
export function holdsMeasure({ report }: Table, heading: string): boolean {
  const code = `HEADING_MEASURE:${toSubject(heading)}`;
  return !report.mayAsk(code) || report.ask(code, ['YES', 'NO'], { heading }, 'YES') !== 'NO';
}

/** Asks the person to type a figure above zero. An unclear one, such as "1.250", refuses the row. @throws Unanswered */
export function askForFigure(line: Line, code: string, values: Remark['values']): string {
  const text = line.ask<string>(code, [], 'title', undefined, values);
  const figure = writtenFigure(text);
  if (figure?.values.length !== 1 || figure.isNegative || figure.words || figure.values[0].value === '0')
    throw line.refuse('ANSWER_UNFIT', 'title', { text });
  return figure.values[0].value;
}
