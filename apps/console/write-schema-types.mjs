// Part of `npm run generated`: writes the API's schema as types, against which the console's documents are checked.
// Each field gets a line of its own, so that merge conflicts are as rare as in the schema itself.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

const file = 'apps/console/src/api/schema.d.ts';
execFileSync(process.execPath, ['node_modules/gql.tada/bin/cli.js', 'generate-output'], { stdio: 'inherit' });
const types = readFileSync(file, 'utf8')
  .replace(/ \} \}; '/g, " } };\n      '")
  .replace("import * as gqlTada from 'gql.tada';", "import type {} from 'gql.tada';");
writeFileSync(file, types);
