// Keeps the search for an entry's row short, even if thousands of members pay the same dues on one day.
import { sortBy, uniq } from 'es-toolkit';
import { getOrAdd } from '@jointly/kernel';
import type { Described } from './fits';

/** Up to this many rows are all compared with an entry. */
const mostComparedInFull = 40;
const mostRowsOfKey = 5;
const mostWords = 3;

const noParty = 'no party';

const toMainKeys = ({ text, partyIds }: Described): string[] => [
  `text ${text}`,
  ...(partyIds.length > 0 ? partyIds.map((id) => `party ${id}`) : [noParty]),
];
const toKeys = (row: Described): string[] => [...toMainKeys(row), ...row.words];

function takeFirst(rows: Iterable<Described> = []): Described[] {
  const first: Described[] = [];
  for (const row of rows) {
    first.push(row);
    if (first.length === mostRowsOfKey) break;
  }
  return first;
}

/** The rows of one day and amount that have no entry yet. */
export class FreeRows {
  private readonly all: Set<Described>;
  private readonly byKey = new Map<string, Set<Described>>();

  constructor(rows: readonly Described[]) {
    this.all = new Set(rows);
    if (rows.length <= mostComparedInFull) return;
    for (const row of rows) for (const key of toKeys(row)) getOrAdd(this.byKey, key, () => new Set()).add(row);
  }

  /** Of many rows, it lists a few each: with the entry's text, party or rarest words, without a party, and any. */
  listCandidates(entry: Described): Described[] {
    if (this.all.size <= mostComparedInFull) return [...this.all];
    const rowsByWord = entry.words.flatMap((word) => this.byKey.get(word) ?? []).filter(({ size }) => size > 0);
    const rowsOfRareWords = sortBy(rowsByWord, ['size']).slice(0, mostWords);
    const rowsOfMainKeys = [...toMainKeys(entry), noParty].map((key) => this.byKey.get(key));
    return uniq([...rowsOfMainKeys, ...rowsOfRareWords, this.all].flatMap(takeFirst));
  }

  remove(row: Described): void {
    this.all.delete(row);
    for (const key of toKeys(row)) this.byKey.get(key)?.delete(row);
  }
}
