import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { root } from './tree';

/** What a file with each role declares. The first role that fits counts. */
const roles: Readonly<Record<string, RegExp>> = {
  module: /^@Module\(/m,
  controller: /^@Controller\(/m,
  guard: /implements CanActivate/,
  filter: /^@Catch\(/m,
  fields: /^export const \w+ = (\w+\.map\(.*\s+)?define(Fields?|CacheId)[(<]/m,
  mutations: /[ [](mutation|defineMutation)\(/,
  service: /^@Injectable\(/m,
  queries: /^export const \w+(: \w+)? = defineQuery\(/m,
  args: /^export class \w+Args\b/m,
};

const declaresResolver = /@(Resolver|ResolveField|Mutation|Subscription)\(|@Query\(\(\)/;

const folder = join(root, 'apps/api/src');
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => /^(core|features)\/.*(?<!\.spec|\.fixture)\.ts$/.test(path))
  .map((path) => ({ path, source: readFileSync(join(folder, path), 'utf8') }));

const roleByName = (path: string): string | undefined => /\.(\w+)\.ts$/.exec(path)?.[1];

/** The core makes mutations for features, and declares none itself. */
const roleBySource = (path: string, source: string): string | undefined =>
  Object.keys(roles).find((role) => roles[role]!.test(source) && !(role === 'mutations' && path.startsWith('core/')));

describe('The files of the API', () => {
  it('are named after what they declare', () => {
    const misnamed = files.filter(({ path, source }) => roleByName(path) !== roleBySource(path, source));
    expect(misnamed.map(({ path, source }) => `${path} has the role ${roleBySource(path, source)}`)).toEqual([]);
  });

  it('declare fields with defineField, and have no resolver classes', () => {
    expect(files.filter(({ source }) => declaresResolver.test(source)).map(({ path }) => path)).toEqual([]);
  });

  it('are imported by a module if they declare fields', () => {
    const modules = files.filter(({ path }) => roleByName(path) === 'module');
    const isImported = (path: string) =>
      modules.some(
        (module) =>
          module.path.startsWith(path.startsWith('core/') ? 'core/' : `features/${path.split('/')[1]}/`) &&
          module.source.includes(`/${basename(path, '.ts')}'`),
      );
    expect(files.map(({ path }) => path).filter((path) => roleByName(path) === 'fields' && !isImported(path))).toEqual(
      [],
    );
  });
});
