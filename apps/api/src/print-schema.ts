import { readFileSync, writeFileSync } from 'node:fs';
import { operationsPage } from './schema/operations-page';
import { schemaText } from './schema/schema';

const page = 'docs/graphql.md';

/** Writes schema.graphql and the list of operations in docs/graphql.md. Part of `npm run generated`. */
async function main(): Promise<void> {
  const schema = await schemaText();
  writeFileSync('schema.graphql', schema);
  const text = readFileSync(page, 'utf8');
  writeFileSync(page, text.slice(0, text.indexOf('## Operations\n')) + operationsPage(schema));
}

void main();
