// Fails a test in which a mutation gives a refusal that the reference does not list for it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const referenceFolder = join(__dirname, '../../../docs/reference/api').replace('/dist/docs/', '/docs/');

/** The reference names these once, on its first page. */
export const givenByAll = ['ASSOCIATION_CLOSED', 'IDEMPOTENCY_KEY_REUSED', 'INVALID_INPUT', 'NOT_PERMITTED'];

let lists: Map<string, string> | undefined;

/** Reads the line "- Refusals: …" of each mutation in the reference, by the mutation's name. */
function readLists(): Map<string, string> {
  const text = readdirSync(referenceFolder)
    .map((file) => readFileSync(join(referenceFolder, file), 'utf8'))
    .join('');
  const linesByMutation = new Map<string, string>();
  for (const section of text.split('\n### ')) {
    const name = /^\w*/.exec(section)![0];
    const refusalsLine = /^- Refusals.*/m.exec(section)?.[0];
    if (refusalsLine !== undefined) linesByMutation.set(name, refusalsLine);
  }
  return linesByMutation;
}

export function requireListed(mutation: string, code: string): void {
  lists ??= readLists();
  if (givenByAll.includes(code) || lists.get(mutation)?.includes(`\`${code}\``)) return;
  throw new Error(`docs/reference/api does not list ${code} for ${mutation}. Run \`npm run generated\`.`);
}
