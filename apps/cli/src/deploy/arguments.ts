// Reads what was typed after `npm run deploy` and `npm run fetch-backups`.
import { isIP } from 'node:net';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { domainToASCII } from 'node:url';
import { Command } from 'commander';
import { Failure } from '@jointly/terminal';

/** A command with the argument and the options that say how to reach the server. */
export const commandForServer = (script: string): Command => {
  const command = new Command(`npm run ${script} --`);
  return command
    .argument('<user@server>', 'as you would type it after ssh', readServer)
    .option('--port <number>', 'the server’s port for ssh')
    .option('--identity <file>', 'the file with your key for ssh', readPath)
    .showHelpAfterError(`Write it as in: npm run ${script} -- root@203.0.113.7. To see all options, add --help.`);
};

/** Without the two hyphens, npm keeps the options for itself, and passes them on only as variables. @throws Failure */
export function requirePassedOptions({ options }: Command): void {
  const isKeptByNpm = (option = '') => process.env[`npm_config_${option.slice(2).replaceAll('-', '_')}`] !== undefined;
  const kept = options.find(({ long }) => isKeptByNpm(long));
  if (!kept) return;
  throw new Failure(
    `npm did not pass ${kept.long} on. Put two hyphens before the server, as in: npm run deploy -- root@203.0.113.7. In PowerShell, also type npm.cmd in place of npm.`,
  );
}

function readServer(server: string): string {
  if (/(^|@)203\.0\.113\.7$/.test(server))
    throw new Failure('203.0.113.7 is only the manual’s example. Type the address of your own server.');
  if (/^[^:]*:\d+$/.test(server)) throw new Failure('Give the port of ssh with --port, and not after the address.');
  return server;
}

/** Takes a domain name as people copy it, such as https://Jointly.Example.org/. */
export function readDomain(text: string): string {
  const name = text
    .trim()
    .replace(/^https?:\/\//i, '')
    .replace(/\.?\/?$/, '');
  const domain = /[/:?#]/.test(name) ? '' : domainToASCII(name);
  if (/(^|\.)example\.(org|com|net)$/.test(domain))
    throw new Failure(`${domain} is only the manual’s example. Type your own domain name.`);
  if (domain.includes('.') && !isIP(domain)) return domain;
  throw new Failure(`${text} is not a domain name, and HTTPS needs one. Write it as in: --domain jointly.example.org`);
}

/** npm runs its scripts in the clone's top folder. A path is meant from where the command was typed. */
export function readPath(path: string): string {
  // Windows passes a tilde on as it is.
  return resolve(process.env['INIT_CWD'] ?? '.', path.replace(/^~(?=[/\\]|$)/, homedir()));
}
