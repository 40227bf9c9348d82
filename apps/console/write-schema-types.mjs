// Writes schema.graphql as types, against which the console's documents are checked. They are not in git, so the install
// and every check that reads types run this first. It does nothing if they are up to date.
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';

const file = 'apps/console/src/api/schema.d.ts';
const sources = ['schema.graphql', 'package-lock.json'];

const changedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

if (sources.some((source) => changedAt(source) > changedAt(file))) {
  execFileSync(process.execPath, ['node_modules/gql.tada/bin/cli.js', 'generate-output', '--output', file]);
  // The product may import only types from a development package.
  const types = readFileSync(file, 'utf8').replace('import * as gqlTada from', 'import type {} from');
  writeFileSync(file, types);
}
