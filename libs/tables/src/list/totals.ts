import type { Cell } from '../cell';
import { writtenDay } from '../day';
import { wordsOf } from '../headings';

const totalWords =
  /^(?:(?:grand|sub|sous|gran) ?)?(?:total|totals|totaux|totales?|totaal|sum|summe|somme|suma|soma|gesamt)(?=$|\P{L})/u;

/**
 * Whether the only text of a row begins with one of `totalWords`. If the row also has a day, nothing may follow the word,
 * because "Total Repairs" is then an enterprise.
 */
export function looksLikeTotal(cells: readonly Cell[]): boolean {
  const [text, secondText] = cells
    .map(String)
    .filter((cell) => /\p{L}/u.test(cell))
    .slice(0, 2)
    .map(wordsOf);
  if (!text || secondText || !totalWords.test(text)) return false;
  return text.replace(totalWords, '') === '' || !cells.some((cell) => typeof cell === 'string' && writtenDay(cell));
}

/** Whether a text is one of `totalWords` and nothing else. */
export const isTotalWord = (text: string): boolean => totalWords.exec(wordsOf(text))?.[0] === wordsOf(text);
