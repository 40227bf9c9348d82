import { Names } from '@jointly/audit';
import { Failure } from '@jointly/terminal';
import { readUntil } from './source-of';

/** Prints each id with its latest name. Names are quoted as in JSON, so that each stays on its line. */
export async function printNames(path: string): Promise<void> {
  const names = new Names();
  const noEnd = undefined;
  await readUntil(path, noEnd, 'Reading', (input) => names.take(input));
  if (names.all.size === 0) throw new Failure(`${path} has no keys to names. Export it with --names.`);
  for (const [id, name] of names.all) console.log(`${id} ${JSON.stringify(name)}`);
}
