import { Command } from 'commander';
import { version } from '@jointly/version';
import { associationCommand } from './commands/association';
import { auditCommand } from './commands/audit';
import { backupCommand } from './commands/backup';
import { keysCommand } from './commands/keys';
import { projectionsCommand } from './commands/projections';
import { setupCommand } from './commands/setup';
import { signInCommand } from './commands/sign-in';
import { startCommand } from './commands/start';
import { storeCommand } from './commands/store';
import { tokenCommand } from './commands/token';
import { removeEmptySettings } from './options';
import { withRequireCurrent } from './store/catch-up';

/** `jointly`, with all its commands. */
export const commandLine = (): Command => {
  removeEmptySettings(process.env);
  return new Command('jointly')
    .description('Joint actions of small enterprises: the tool of those who run an installation.')
    .version(version, '-V, --version', 'print the version of Jointly')
    // Otherwise, a value such as `--name -Vega` after a command would print the version.
    .enablePositionalOptions()
    .addCommand(startCommand())
    // The demonstration is a program of its own, which Commander starts.
    .command('demo', 'start a server with the stories of several associations on it, in a temporary directory', {
      executableFile: '../../demo/src/main.js',
    })
    .addCommand(setupCommand())
    .command('doctor', 'check the settings, disk, clock, public address, messages, papers and backups', {
      executableFile: '../../api/src/doctor/main.js',
    })
    .addCommand(withRequireCurrent(associationCommand(), (name) => name === 'erasure-records'))
    .addCommand(signInCommand())
    .addCommand(tokenCommand())
    .addCommand(withRequireCurrent(projectionsCommand(), (name) => name !== 'prepare'))
    .addCommand(backupCommand())
    .addCommand(withRequireCurrent(storeCommand(), (name) => name === 'verify' || name === 'lost'))
    .addCommand(withRequireCurrent(auditCommand(), (name) => name !== 'key'))
    .addCommand(keysCommand());
};
