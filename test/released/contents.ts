// The recorded answers of a release cover few of its fields, and none of the cells of its downloads. So
// 0.4.0/contents.json.br has what that release answered to a tour of its schema, and the files that it sent.
import { brotliDecompressSync } from 'node:zlib';
import { difference, uniq } from 'es-toolkit';
import { parse } from 'papaparse';
import { Client } from '../support/harness/client';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { readCookies } from './pages';
import { fileOf } from './release';

interface Contents {
  readonly questions: readonly { as: string; association: string; query: string; answer: object }[];
  readonly downloads: readonly { name: string; path: string; session: string; text: string }[];
}

const contents = JSON.parse(brotliDecompressSync(fileOf('0.4.0', 'contents.json.br')).toString()) as Contents;

/** Release 0.5 gave these types to some numbers and texts, and programs may rely on that too. */
const formerTypes: Readonly<Record<string, string>> = { MONEY: 'NUMBER', CODE: 'TEXT' };

/** Lists the paths that have a value. A value of an event, a state or a proposal is listed with its type and text. */
function listValues(value: unknown, path = ''): string[] {
  if (value === null) return [];
  if (typeof value !== 'object') return [path];
  if (Array.isArray(value)) return value.flatMap((item) => listValues(item, path));
  const paths = Object.entries(value).flatMap(([name, inner]) => listValues(inner, `${path}.${name}`));
  const { __typename, field, type = '', text } = value as Record<string, string | undefined>;
  if (__typename !== 'ChangeValue' || !text) return paths;
  return [...paths, `${path} ${field}: ${formerTypes[type] ?? type} ${text}`];
}

/** A bill and its increases are one commitment now. */
const correctedValues = /^\.replayIndicators\.state\.after (kept|observed):/;

/** Finds what had a value in the release, and is now null, missing or of another type. */
export async function findLostValues(server: SpawnedServer): Promise<string[]> {
  const lost: string[] = [];
  for (const { as, association, query, answer } of contents.questions) {
    const client = await Client.of(server, as, association);
    const { body } = await client.inTurn(query);
    lost.push(...difference(listValues(answer), listValues((body as { data?: object }).data)));
  }
  return uniq(lost).filter((value) => !correctedValues.test(value));
}

/** The columns, counted from 0, whose cells were corrected. README.md has the reasons. */
const correctedColumns: Readonly<Record<string, readonly number[]>> = {
  '/audit/history': [5, 9, 10, 11],
  '/clusters/all': [3],
  '/money/journal': [4, 5],
  '/money/payments': [7],
  '/money/<consortium>/pay': [1, 4],
};

/** A deposit decided that the prices of one of this supplier's three orders had not held. */
const correctedCell = /^\/(people|members)\/suppliers\?download=csv, for harbour-treasurer, row 3: 67% is now 100%$/;

/** Some amounts lacked their last zeros, as in 1000000.1. */
const isSame = (released: string, now = ''): boolean =>
  released === now || (/^-?\d+\.\d+$/.test(now) && released === String(Number(now)));

/** Finds the cells of downloads that differ from those of the release. Further columns at the end are allowed. */
export async function findChangedCells(server: SpawnedServer): Promise<string[]> {
  const cookies = readCookies(server);
  const changed: string[] = [];
  for (const { name, path, session, text } of contents.downloads) {
    const headers = { accept: 'text/html', 'accept-language': 'en', cookie: cookies[session] ?? '' };
    const rows = parse<string[]>(await (await fetch(server.url + path, { headers })).text()).data;
    const corrected = correctedColumns[name.slice(0, name.indexOf('?'))] ?? [];
    for (const [row, cells] of parse<string[]>(text.trimEnd()).data.entries()) {
      const column = cells.findIndex((cell, index) => !isSame(cell, rows[row]?.[index]) && !corrected.includes(index));
      if (column >= 0) changed.push(`${name}, row ${row}: ${cells[column]} is now ${rows[row]?.[column]}`);
    }
  }
  return changed.filter((change) => !correctedCell.test(change));
}
