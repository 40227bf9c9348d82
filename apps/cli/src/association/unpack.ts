// `jointly association unpack` decrypts the archive that an association has downloaded from its host.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { unpackWithPassphrase } from '@jointly/backup';
import { Failure } from '@jointly/terminal';
import { readUnseen } from '../backup/ask-secret';
import { withAdvice } from '../backup/with-advice';

export const unpackCommand = (): Command =>
  new Command('unpack')
    .description('open the archive of an association without a server; it asks for the passphrase')
    .argument('<file>', 'the archive')
    .requiredOption('--to <folder>', 'a new folder for its files')
    .action(withAdvice(unpack));

async function unpack(file: string, { to }: { readonly to: string }): Promise<void> {
  if (!existsSync(file)) throw new Failure(`There is no ${file}. Name the archive that you downloaded.`);
  if (existsSync(to)) throw new Failure(`${to} exists already. Name a new folder.`);
  await unpackWithPassphrase(file, await readUnseen('passphrase'), resolve(to));
  const missing = join(to, 'missing-papers.txt');
  if (existsSync(missing)) console.log(`Some papers are not in the archive. ${missing} names them.`);
  warnOfOutdatedCommand(join(to, 'README.txt'));
  const quote = (name: string) => `"${join(to, name)}"`;
  // The path of this very program works in every folder, and can't lead to another program with the same name.
  console.log(`The archive was unpacked. README.txt explains its files. Verify it now:
node "${process.argv[1]}" audit verify ${quote('log.ndjson')} --key ${quote('log.key')} --evidence ${quote('papers')}`);
}

/** Release 0.7.0 wrote a command into its archives that fetches the public package "jointly", which is not ours. */
function warnOfOutdatedCommand(readme: string): void {
  if (existsSync(readme) && readFileSync(readme, 'utf8').includes(' jointly audit verify '))
    console.log('Do not run the command in README.txt: it can download somebody else’s program. Use the one below.');
}
