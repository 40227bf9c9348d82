// A question's code can name what it is about, as in "MEMBER:alder". Questions with the same code share one answer.
import { isMonthName } from '../day';
import { wordsOf } from '../headings';
import type { Table } from './meanings';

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
