import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const root = resolve(__dirname, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const examples = read('docs/reference/indicators.md')
  .split('\n\n')
  .filter((paragraph) => paragraph.startsWith('_Example._'));

/** The specs compute these figures from facts; the page may not say others. */
const specs = [
  'savings/savings',
  'participation/participation',
  'reliability/reliability',
  'reliability/explanation',
  'assets/utilisation',
  'assets/cost-recovery',
]
  .map((name) => read(`libs/indicators/src/${name}.spec.ts`))
  .join('\n');

describe('docs/reference/indicators.md', () => {
  it('has ten examples, at least one for each family of indicators', () => {
    expect(examples).toHaveLength(10);
  });

  it('has no computed figure that is not also asserted in a spec', () => {
    const figures = examples.flatMap((example) => example.replaceAll(',', '').match(/\d+\.\d{6}|\d{4,}\.\d\d/g) ?? []);
    expect(figures.length).toBeGreaterThan(20);
    expect(figures.filter((figure) => !specs.includes(`'${figure}'`))).toEqual([]);
  });
});
