import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './tree';

const json = (name: string) => JSON.parse(readFileSync(join(root, name), 'utf8'));
const libraries = readdirSync(join(root, 'libs')).sort();
const apps = readdirSync(join(root, 'apps')).sort();
/** The code of libraries for the specs of others. */
const forSpecs = libraries.filter((name) => existsSync(join(root, `libs/${name}/src/testing/index.ts`)));
const aliases = {
  ...Object.fromEntries(libraries.map((name) => [`@jointly/${name}`, [`libs/${name}/src/index.ts`]])),
  '@jointly/kernel/without-schemas': ['libs/kernel/src/without-schemas.ts'],
  '@jointly/read-models/without-storage': ['libs/read-models/src/without-storage.ts'],
  ...Object.fromEntries(forSpecs.map((name) => [`@jointly/${name}/testing`, [`libs/${name}/src/testing/index.ts`]])),
};

describe('The configuration files list the same projects:', () => {
  it('TypeScript and swc map each library’s alias to its index file', () => {
    const fromRoot = Object.entries(aliases).map(([name, [path]]) => [name, [`./${path}`]]);
    expect(json('tsconfig.json').compilerOptions.paths).toEqual(Object.fromEntries(fromRoot));
    const inner = Object.entries(aliases).filter(([name]) => name.split('/').length > 2);
    expect(json('.swcrc')[0].jsc.paths).toEqual({
      ...Object.fromEntries(inner),
      '@jointly/*': ['libs/*/src/index.ts'],
    });
  });

  it('Nest knows every app and every library', () => {
    expect(Object.keys(json('nest-cli.json').projects).sort()).toEqual([...apps, ...libraries].sort());
  });

  it('dependency-cruiser has a rule for every library', () => {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- the tool's configuration is CommonJS
    const { forbidden } = require('../../.dependency-cruiser.cjs') as { forbidden: { name: string }[] };
    const ruled = libraries.filter((library) => forbidden.some(({ name }) => name.startsWith(`${library}-knows-`)));
    expect(ruled).toEqual(libraries);
  });
});
