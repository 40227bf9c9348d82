// `jointly association erase` makes the personal data of a closed association unreadable, by destroying its keys.
import { Command } from 'commander';
import { dataDirectory, forgetDefaultUrl, serverUrl } from '../options';
import { askServer, reachServer, type ServerOptions } from '../server';
import { readRecordText } from './erasure-records';

interface Options extends ServerOptions {
  readonly confirm?: true;
  readonly record?: string;
}

export const eraseCommand = (): Command =>
  new Command('erase')
    .description('destroy the keys and papers of a closed association, on the running server')
    .argument('<id>', 'its id')
    .option('--confirm', 'destroy them for good; without it, only say what would be destroyed')
    .option('--record <file>', 'after a restore: the record of its earlier erasure, a file with it, or - for stdin')
    .addOption(serverUrl())
    .hook('preAction', forgetDefaultUrl)
    .addOption(dataDirectory())
    .action(erase);

async function erase(id: string, { confirm, record: source, ...options }: Options): Promise<void> {
  const server = await reachServer(options);
  const givenRecord = source === undefined ? undefined : await readRecordText(source);
  const { name, papers, bids, record } = await askServer(server, 'erase', { id, confirm, record: givenRecord });
  console.log(
    confirm
      ? `${name} is erased. Earlier backups still have its keys and papers: see docs/operations/backup.md.`
      : `Nothing was changed. With --confirm, all keys and sessions of ${name} are destroyed for good, and its papers (${papers}) and sealed bids (${bids}).`,
  );
  if (!confirm && source !== undefined)
    console.error(
      'The record stands in for the officers’ consent, even if the association is open. If it was brought back on purpose, don’t go on.',
    );
  if (!confirm) return;
  // Scripts read the line above, so the record goes to stderr.
  console.error(
    'Keep the record of this erasure away from this server. Only it lets you erase the association again after a restore. `jointly association erasure-records` prints all records.',
  );
  if (record) console.error(record);
}
