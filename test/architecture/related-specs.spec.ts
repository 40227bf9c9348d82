import { join } from 'node:path';
import { root } from './tree';

/** Node's own `require`, which can load a module with `export`. */
declare const loadOnce: NodeJS.Require;

const { chooseSpecs } = loadOnce(join(root, 'scripts/related-specs.mjs'));

const secondsBySpec: Record<string, number> = {
  'test/console/kinds/campaigns.slow.spec.ts': 30,
  'test/journeys/kinds/campaign.spec.ts': 5,
  'libs/domain/src/kinds/campaign/sales.spec.ts': 1,
  'test/storage/backup/whole.slow.spec.ts': 20,
  'apps/api/src/proxy.spec.ts': 2,
};
const specs = Object.keys(secondsBySpec);
const [pages, journey, rules, backup, proxy] = specs;

const choose = (file: string, maxSeconds = 100) =>
  chooseSpecs([file], specs, (spec: string) => secondsBySpec[spec], maxSeconds);

describe('npm run check', () => {
  it.each([
    'libs/domain/src/kinds/campaign/rules/budget.ts',
    'libs/read-models/src/campaign/projection.ts',
    'apps/api/src/features/campaign/campaign.fields.ts',
    'apps/console/src/pages/campaign/index.tsx',
  ])('runs all specs of campaigns for %s, the cheapest first', (file) => {
    expect(choose(file)).toEqual({ chosen: [rules, journey, pages], leftOut: [] });
  });

  it('takes a library’s name as that of a feature', () => {
    expect(choose('libs/backup/src/daily.ts').chosen).toEqual([backup]);
  });

  it('finds the specs that use a feature’s shorter name', () => {
    const spec = 'test/console/purchases/two-officers.slow.spec.ts';
    expect(chooseSpecs(['libs/domain/src/kinds/bulk-purchase/index.ts'], [spec], () => 1, 9).chosen).toEqual([spec]);
  });

  it('runs the specs beside a changed file', () => {
    expect(choose('apps/api/src/serve.ts').chosen).toEqual([proxy]);
  });

  it('names the specs for which no time is left', () => {
    const file = 'libs/read-models/src/campaign/projection.ts';
    expect(choose(file, 10)).toEqual({ chosen: [rules, journey], leftOut: [pages] });
  });

  it('runs a changed spec, however long it takes', () => {
    expect(choose(pages!, 10)).toEqual({ chosen: [pages], leftOut: [] });
  });
});
