// `jointly association erase` makes the personal data of a closed association unreadable, by destroying its keys.
import { Command } from 'commander';
import { dataDirectory, forgetDefaultUrl, serverUrl } from '../options';
import { askServer, reachServer, type ServerOptions } from '../server';

export const eraseCommand = (): Command =>
  new Command('erase')
    .description('destroy the keys and papers of a closed association, on the running server')
    .argument('<id>', 'its id')
    .option('--confirm', 'destroy them for good; without it, only say what would be destroyed')
    .addOption(serverUrl())
    .hook('preAction', forgetDefaultUrl)
    .addOption(dataDirectory())
    .action(erase);

async function erase(id: string, { confirm, ...options }: ServerOptions & { readonly confirm?: true }): Promise<void> {
  const { name, papers, bids } = await askServer(await reachServer(options), 'erase', { id, confirm });
  console.log(
    confirm
      ? `${name} is erased. Earlier backups still have its keys and papers: see docs/operations/backup.md.`
      : `Nothing was changed. With --confirm, all keys and sessions of ${name} are destroyed for good, and its papers (${papers}) and sealed bids (${bids}).`,
  );
}
