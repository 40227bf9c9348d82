// Carries out `npm run deploy`, whose options main.ts explains. It runs the installer on the server twice over ssh:
// first only to check the server, and then with the package and any data to install.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sumBy } from 'es-toolkit';
import { encrypterFor, findPublicKey, inTemporaryFolder } from '@jointly/backup';
import { Failure } from '@jointly/terminal';
import { version } from '@jointly/version';
import { askSecret, type SecretOptions } from '../backup/ask-secret';
import { makeConfirmedKey } from '../backup/confirm-secret';
import { inMegabytes } from '../backup/in-words';
import { Connection, type Login } from './connection';
import { LocalInstallation, openBackup, type DataToBring } from './data-to-bring';
import { runInstaller } from './installer';
import { fileEntry, projectRoot } from './server-script';

interface Options extends Omit<Login, 'server'>, SecretOptions {
  readonly domain?: string;
  readonly withData?: true;
  readonly restore?: string;
  readonly replace?: true;
  readonly goBack?: true;
  readonly backupKey?: string;
  readonly ownProxy?: true;
  readonly address?: string;
  readonly internalCertificate?: true;
  readonly package?: string;
}

/** All checks and questions come before the long work, so that nobody has to wait for them. */
export async function deploy(server: string, options: Options): Promise<void> {
  checkOptions(options);
  if (options.goBack) return goBack(server, options);
  const local = options.withData && new LocalInstallation();
  const backup = options.restore === undefined ? undefined : await openBackup(options.restore, options);
  console.log(`Checking ${server}`);
  const connection = await Connection.open({ ...options, server });
  const args = listArguments(server, options, await connection.findAddresses(), (local ?? backup)?.id);
  const { domain = '', backupKey } = await runInstaller(connection, { args: [...args, '--check'] });
  if (!backupKey) args.push('--backup-key', await chooseBackupKey(options, backup));
  else if (options.backupKey && options.backupKey !== backupKey)
    console.log('The server keeps the key for backups that it has.');
  await inTemporaryFolder(tmpdir(), async (folder) => {
    const packageFile = options.package ?? buildPackage(folder);
    await install(connection, args, packageFile, backup ?? (await local?.pack(folder, domain)));
  });
  local?.noteArrival(domain);
}

async function goBack(server: string, options: Options): Promise<void> {
  const connection = await Connection.open({ ...options, server });
  console.log('The backup from before the upgrade is restored. What was entered since is set aside.');
  const secret = await askSecret(options);
  await runInstaller(connection, { args: [...listArguments(server, options, []), '--go-back'], secret });
}

function checkOptions({ restore, replace, backupKey, package: packageFile }: Options): void {
  if (restore === undefined && replace)
    throw new Failure('--replace belongs to --restore. Add that option, or leave this one out.');
  if (packageFile && !existsSync(packageFile)) throw new Failure(`There is no ${packageFile}. Check its name.`);
  // A key with a wrong character would be stored for good, and no backup could be made.
  if (backupKey !== undefined) encrypterFor(backupKey, '--backup-key');
}

function listArguments(server: string, options: Options, addresses: string[], dataId?: string): string[] {
  const { port, identity } = options;
  const values = {
    '--domain': options.domain,
    '--data-id': dataId,
    '--version': options.package ? undefined : version,
    '--login': [server, port && `--port ${port}`, identity && `--identity "${identity}"`].filter(Boolean).join(' '),
  };
  const flags = {
    '--move': options.withData,
    '--replace': options.replace,
    '--own-proxy': options.ownProxy,
    '--internal-certificate': options.internalCertificate,
  };
  return [
    ...Object.entries(values).flatMap(([name, value]) => (value ? [name, value] : [])),
    ...Object.entries(flags).flatMap(([name, isSet]) => (isSet ? [name] : [])),
    ...[...addresses, options.address].flatMap((address) => (address ? ['--address', address] : [])),
  ];
}

/** Whoever restores a backup has shown that they keep its secret, so that secret stays. */
async function chooseBackupKey({ backupKey }: Options, backup: DataToBring | undefined): Promise<string> {
  return backupKey ?? (backup ? findPublicKey(backup.secret) : makeConfirmedKey());
}

/** @returns the path of the package */
function buildPackage(folder: string): string {
  const npm = process.env['npm_execpath'];
  if (!npm) throw new Failure('Start this with `npm run deploy`, or name a package with --package.');
  console.log('Building the package. This takes about a minute.');
  const args = [npm, 'pack', '--loglevel=error', '--pack-destination', folder];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: projectRoot, encoding: 'utf8' });
  if (status !== 0) throw new Failure(`The package could not be built. Run \`npm ci\`, and try again.\n${stderr}`);
  return join(folder, `jointly-${version}.tgz`);
}

const afterInterruption =
  'Stopped here. If the server has all files, it goes on by itself. Run the same command again to finish.';

async function install(connection: Connection, args: string[], packageFile: string, data?: DataToBring): Promise<void> {
  const files = [fileEntry('jointly.tgz', packageFile), ...(data ? [data.backup] : [])];
  console.log(`Copying ${inMegabytes(sumBy(files, ({ size }) => size))} to the server.`);
  process.prependListener('SIGINT', () => console.error(`\n${afterInterruption}`));
  const fileArguments = ['--package', 'jointly.tgz', ...(data ? ['--restore', data.backup.name] : [])];
  await runInstaller(connection, { args: [...args, ...fileArguments], files, secret: data?.secret });
}
