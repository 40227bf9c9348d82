// Lets the real hledger read a journal.
import { execFileSync } from 'node:child_process';
import Papa from 'papaparse';

/** hledger reads text in the encoding of its locale. @throws if it finds a fault */
export const hledger = (journal: string, ...args: string[]): string =>
  execFileSync('hledger', ['--strict', '-f', '-', ...args], {
    input: journal,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], LANG: 'C.UTF-8' },
  });

export const rowsIn = (csv: string): string[][] => Papa.parse<string[]>(csv.trim()).data;

/** The balances that hledger reports, such as "-40.00 ETB", by the names that the accounts have in the API. */
export function balancesIn(journal: string): Record<string, string> {
  const ids = new Map([...journal.matchAll(/^account (.+) {2}; id: (.+)$/gm)].map(([, name, id]) => [name, id]));
  const [, ...rows] = rowsIn(hledger(journal, 'balance', '--flat', '--no-total', '-O', 'csv'));
  return Object.fromEntries(rows.map(([name, balance]) => [ids.get(name) ?? name!, balance!]));
}
