// A script that no check runs breaks without anybody noticing.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './tree';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const scripts: Record<string, string> = JSON.parse(read('package.json')).scripts;

/** The scripts that no check calls by their name, with what runs their commands instead. */
const checkedOtherwise: Readonly<Record<string, string>> = {
  'Every run of Jest builds': 'build prestart predemo predeploy prefetch-backups',
  '`npm ci` runs it': 'postinstall install-sqlite prepare',
  'The specs start their servers and the demo in the same way': 'start demo',
  'The specs in test/deploy run the same programs': 'deploy fetch-backups',
  'It runs a spec of CI': 'permissions',
  'It runs the tools of `npm run static` and specs of CI': 'format check test:all',
};

/** Lists a script, and those that it runs with run-all.mjs. */
function listWithParts(name: string): string[] {
  const [, parts] = /run-all\.mjs (.*)/.exec(scripts[name] ?? '') ?? [];
  return [name, ...(parts?.split(' ').flatMap(listWithParts) ?? [])];
}

it('Every script of package.json is run by .ci/run or by the long tests, or is listed with a reason', () => {
  const checks = ['.ci/run', '.ci/long', 'test/architecture/scripts.long.spec.ts'].map(read).join('\n');
  const called = checks.match(/(?<=npm run )[\w:-]+|(?<=npm )test/g)!.flatMap(listWithParts);
  const unchecked = Object.keys(scripts).filter((name) => !called.includes(name));
  const listed = Object.values(checkedOtherwise).flatMap((names) => names.split(' '));
  expect(unchecked.sort()).toEqual(listed.sort());
});
