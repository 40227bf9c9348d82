// Writes docs/reference/api. Part of `npm run generated`.
import 'reflect-metadata';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import { referencePages } from './pages';

const folder = 'docs/reference/api';
const pages = referencePages(buildSchema(readFileSync('schema.graphql', 'utf8')));
mkdirSync(folder, { recursive: true });
for (const file of readdirSync(folder)) rmSync(join(folder, file));
for (const [file, text] of Object.entries(pages)) writeFileSync(join(folder, file), text);
