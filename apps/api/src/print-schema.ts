// Writes schema.graphql. Part of `npm run generated`.
import { writeFileSync } from 'node:fs';
import { schemaText } from './schema/schema';

void schemaText().then((schema) => writeFileSync('schema.graphql', schema));
