// `npm run deploy` puts Jointly on a server, upgrades it there, or brings it back from a backup. This computer asks the
// questions and packs the files. The work is done by scripts/server/install.sh.
import { Option } from 'commander';
import { report } from '@jointly/terminal';
import { withAdvice } from '../backup/with-advice';
import { removeEmptySettings } from '../options';
import { commandForServer, readDomain, readPath, requirePassedOptions } from './arguments';
import { deploy } from './deploy';
import { InstallerStopped } from './installer';

const command = commandForServer('deploy')
  .description('Puts Jointly on a Debian or Ubuntu server with HTTPS and daily backups. Run again, it upgrades.')
  .option('--domain <name>', 'the domain name that leads to the server; an upgrade needs none', readDomain)
  .addOption(
    new Option('--with-data', 'move the installation from this computer there').conflicts(['restore', 'replace']),
  )
  .option('--restore <backup>', 'restore a backup: its file, or a folder for its newest one')
  .option('--replace', 'with --restore: set the server’s present data aside')
  .option(
    '--secret-file <file>',
    'a file with the secret of the backups; without it, the secret is asked for',
    readPath,
  )
  .addOption(
    new Option('--go-back', 'undo the last upgrade, and set aside what was entered since').conflicts([
      'restore',
      'withData',
    ]),
  )
  .option('--backup-key <age1…>', 'the public key for backups; without it, a secret is made and shown')
  .option('--own-proxy', 'leave HTTPS to a proxy of your own, such as nginx')
  .option('--address <address>', 'a public address of the server, if you reach it by another one')
  .option('--internal-certificate', 'for a trial: use a certificate of Caddy’s own, which browsers don’t trust')
  .option('--package <file>', 'send this package, instead of building one', readPath)
  .action(withAdvice(deploy));

async function main(): Promise<void> {
  removeEmptySettings(process.env);
  requirePassedOptions(command);
  await command.parseAsync();
}

main().catch((error: unknown) => {
  if (error instanceof InstallerStopped) process.exitCode = 1;
  else report(error);
});
