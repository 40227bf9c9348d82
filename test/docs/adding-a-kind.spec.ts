import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const root = resolve(__dirname, '../..');
const page = readFileSync(join(root, 'docs/adding-a-kind.md'), 'utf8');
const extracts = [...page.matchAll(/```ts\n\/\/ (\S+)\n(.*?)```/gs)].map(([, file, code]) => [file!, code!] as const);

describe('docs/adding-a-kind.md', () => {
  it('quotes code from the domain, the read models and the API', () => {
    expect(new Set(extracts.map(([file]) => file.split('/').slice(0, 2).join('/')))).toEqual(
      new Set(['libs/domain', 'libs/read-models', 'apps/api']),
    );
  });

  it.each(extracts)('quotes %s exactly as it is in the source', (file, code) => {
    expect(readFileSync(join(root, file), 'utf8')).toContain(code);
  });
});
