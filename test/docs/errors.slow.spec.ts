import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { errorCodes } from './error-codes';

const root = resolve(__dirname, '../..');
const page = readFileSync(join(root, 'docs/reference/errors.md'), 'utf8');
const codesIn = (text: string) => [...text.matchAll(/^(?:\||-) `([A-Z0-9_]+)`/gm)].map(([, code]) => code);
const documented = codesIn(page);

describe('docs/reference/errors.md', () => {
  it('explains every code that the product can answer with, and no other', () => {
    // Only the forms of pages have these.
    const formCodes = ['NOT_A_PHONE', 'FILE_EMPTY'];
    const codes = errorCodes(root, ['apps/api/src', 'libs']).filter((code) => !formCodes.includes(code));
    // Nothing answers with this one any more. It stays in the schema for released programs.
    expect([...new Set(documented)].sort()).toEqual([...codes, 'NOT_TURNED_DOWN'].sort());
  });

  it('lists no code twice within the faults or within the refusals', () => {
    const refusals = page.indexOf('## Refusals\n');
    for (const part of [page.slice(0, refusals), page.slice(refusals)]) {
      const codes = codesIn(part);
      expect(new Set(codes).size).toBe(codes.length);
    }
  });
});
