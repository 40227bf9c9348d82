import type { ListChoices } from '../choices';
import { readList } from '../list/read-list';
import type { Remembered } from '../list/reading';
import { prices } from './kind';
import type { PriceListKnown } from './meanings';

export type Options = Partial<PriceListKnown> &
  Omit<ListChoices, 'answers'> & { readonly answers?: Record<string, string> };

export const toAnswers = (answers: Record<string, string>) =>
  Object.entries(answers).map(([question, answer]) => ({ question, answer }));

export function read(list: readonly string[] | Uint8Array, { answers = {}, ...options }: Options = {}) {
  const choices = { ...options, answers: toAnswers(answers) };
  const content = list instanceof Uint8Array ? list : list.join('\n');
  return readList(prices, { content, known: { currency: 'EUR', ...options }, choices });
}

/** What is said about a list and its rows, as in "3 SKIPPED NO_PRICE". */
export async function remarks(...list: Parameters<typeof read>) {
  const { faults, questions, rows } = await read(...list);
  return [
    ...[...faults, ...questions.filter(({ answer }) => answer === undefined)].map(({ code }) => code),
    ...rows.flatMap(({ place, status, remarks: all }) => all.map(({ code }) => `${place} ${status} ${code}`)),
  ];
}

export const taken = async (...list: Parameters<typeof read>) =>
  (await read(...list)).rows.flatMap(({ value }) => value ?? []);

export async function articles(...list: Parameters<typeof read>) {
  expect(await remarks(...list)).toEqual([]);
  return taken(...list);
}

/** What a preview asks about a bare price. */
export const netPerPiece = { 'TAX_INCLUDED:NO': 'NO', 'PRICE_PER:NO_UNIT': 'UNIT' };

export const untaxed = { taxRate: '0' };

/** Reads a list as the page does, which adopts the proposed answers. Returns the reading, and what the API then gets. */
export async function readOnPage(list: readonly string[], options: Options = {}, remembered?: Remembered[]) {
  const readWith = (answers: Record<string, string>) =>
    readList(prices, {
      content: list.join('\n'),
      known: { currency: 'EUR', ...options, isPreview: true },
      choices: { ...options, answers: toAnswers(answers) },
      remembered: remembered ?? [],
    });
  const { questions } = await readWith(options.answers ?? {});
  const proposed = questions.flatMap(({ code, answer }) => (answer ? [[code, answer] as const] : []));
  const answers = { ...Object.fromEntries(proposed), ...options.answers };
  const reading = await readWith(answers);
  return {
    ...reading,
    open: reading.questions.filter(({ answer }) => answer === undefined),
    articles: reading.rows.flatMap(({ value }) => value ?? []),
    sent: { ...options, columns: reading.columns, answers: { LIMIT_FOR: 'ALL', ...answers } },
  };
}

/** Returns the articles of a preview without open questions, and checks that the API reads the very same. */
export async function importOnPage(...list: Parameters<typeof readOnPage>) {
  const page = await readOnPage(...list);
  expect([...page.faults, ...page.open]).toEqual([]);
  expect(await taken(list[0], page.sent)).toEqual(page.articles);
  return page.articles;
}
