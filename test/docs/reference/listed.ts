// Fails a test in which a mutation gives a refusal that the reference does not list for it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const referenceFolder = join(__dirname, '../../../docs/reference/api').replace('/dist/docs/', '/docs/');

/** The reference names these once, on its first page. */
export const givenByAll = ['IDEMPOTENCY_KEY_REUSED', 'INVALID_INPUT', 'NOT_PERMITTED'];

let lists: Map<string, string> | undefined;

function readLists(): Map<string, string> {
  const text = readdirSync(referenceFolder)
    .map((file) => readFileSync(join(referenceFolder, file), 'utf8'))
    .join('');
  const found = text.split('\n### ').map((part) => [/^\w*/.exec(part)![0], /^- Refusals.*/m.exec(part)?.[0]]);
  return new Map(found.filter((entry): entry is [string, string] => entry[1] !== undefined));
}

export function requireListed(mutation: string, code: string): void {
  lists ??= readLists();
  if (givenByAll.includes(code) || lists.get(mutation)?.includes(`\`${code}\``)) return;
  throw new Error(`docs/reference/api does not list ${code} for ${mutation}. Run \`npm run generated\`.`);
}
