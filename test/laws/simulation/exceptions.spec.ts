import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = 'test/laws/simulation';

it('The laws of the simulation have at most ten exceptions', () => {
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /(?<!\.spec)\.ts$/.test(name),
  );
  const exceptions = sources.flatMap(
    (name) => readFileSync(join(folder, name), 'utf8').match(/\bException:.*/gi) ?? [],
  );
  expect(exceptions).not.toEqual([]);
  expect(exceptions.slice(10)).toEqual([]);
});
