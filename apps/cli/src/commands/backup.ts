import { Command, Option } from 'commander';
import { makeConfirmedKey } from '../backup/confirm-secret';
import { create, list, printSecret } from '../backup/create';
import { restore, verify } from '../backup/restore';
import { withAdvice } from '../backup/with-advice';
import { dataDirectory, eventStoreUrl } from '../options';

const placeHelp = 'a directory or a bucket; without it, JOINTLY_BACKUP_TO';
const backupHelp = 'a file, a name in JOINTLY_BACKUP_TO, `latest`, or a directory for its newest backup';

const secretFile = (): Option =>
  new Option('--secret-file <file>', 'a file with the secret; without it, JOINTLY_BACKUP_SECRET or standard input');

/** `jointly backup secret|create|list|verify|restore` works on whole backups. */
export const backupCommand = (): Command =>
  new Command('backup')
    .description('back up and restore everything: log, papers, bids and keys')
    .addCommand(
      new Command('secret')
        .description('make the secret that opens backups, and the public key for the server')
        .option('--confirm', 'ask for the secret back, and then print only the public key on standard output')
        .action(async ({ confirm }: { confirm?: true }) =>
          confirm ? console.log(await makeConfirmedKey()) : printSecret(),
        ),
    )
    .addCommand(
      new Command('create')
        .description('make a backup as one encrypted file, also while the server runs')
        .argument('[place]', placeHelp)
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(withAdvice(create)),
    )
    .addCommand(
      new Command('list')
        .description('print the backups, the newest last')
        .argument('[place]', placeHelp)
        .addOption(dataDirectory())
        .action(withAdvice(list)),
    )
    .addCommand(
      new Command('verify')
        .description('open a backup with the secret, and check every event and paper in it')
        .argument('<backup>', backupHelp)
        .addOption(secretFile())
        .addOption(dataDirectory())
        .action(withAdvice(verify)),
    )
    .addCommand(
      new Command('restore')
        .description('restore a backup with the secret, ready to start; the server has to be stopped')
        .argument('<backup>', backupHelp)
        .option('--replace', 'move the present data to a folder in the data directory, and replace it')
        // Only `npm run deploy` knows that nothing was lost, since it locks the data before it makes the backup.
        .addOption(new Option('--moved').hideHelp())
        .addOption(secretFile())
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(withAdvice(restore)),
    );
