import type { ListChoices } from '../choices';
import { readList } from '../list/read-list';
import { prices } from './kind';
import type { PriceListKnown } from './meanings';

export type Options = Partial<PriceListKnown> &
  Omit<ListChoices, 'answers'> & { readonly answers?: Record<string, string> };

export function read(list: readonly string[] | Uint8Array, { answers = {}, ...options }: Options = {}) {
  const choices = { ...options, answers: Object.entries(answers).map(([question, answer]) => ({ question, answer })) };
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
