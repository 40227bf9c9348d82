// `npm run fetch-backups` copies a server's newest backups to this computer. It deletes none, so that nothing that
// happens to the server can take them away.
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { BackupFailed, isBackupName, listStoredBackups, openPlace, overdueAfterMs, readTar } from '@jointly/backup';
import { Failure, report } from '@jointly/terminal';
import { inMegabytes, inUtc } from '../backup/in-words';
import { withAdvice } from '../backup/with-advice';
import { commandForServer, readPath, requirePassedOptions } from './arguments';
import { Connection, type Login } from './connection';
import { explainTransferFailure } from './failures';
import { runScript } from './server-script';

type Place = ReturnType<typeof openPlace>;

/** Earlier backups help if the newest one already has a mistake in it. */
const backupsToFetch = 3;
/** The exit status with which send-backups.sh gives a reason of its own. */
const refused = 3;

async function fetchBackups(server: string, { to, ...login }: Omit<Login, 'server'> & { to: string }): Promise<void> {
  const place = openPlace(to);
  await place.removeDrafts(isBackupName);
  const present = (await listStoredBackups(place)).slice(-100).map(({ name }) => name);
  const { status, errors } = await runScript(await Connection.open({ ...login, server }), {
    script: 'send-backups.sh',
    args: [String(backupsToFetch), ...present],
    read: (output) => store(output, place),
  });
  if (status !== 0) throw new Failure(status === refused ? errors.trim() : explainTransferFailure(errors));
  await describeNewest(place);
}

async function store(output: Readable, place: Place): Promise<void> {
  const present = new Set((await place.list()).map(({ name }) => name));
  await readTar(output, async (name, content) => {
    // A server must not choose where a file goes, or replace one.
    if (!isBackupName(name) || present.has(name))
      throw new Failure(
        `The server sent ${JSON.stringify(name)}, which is not a new backup. Look at its backups’ folder.`,
      );
    const size = await place.write(name, content).catch((error: Error) => {
      throw error instanceof BackupFailed || 'syscall' in error ? new Failure(error.message) : error;
    });
    console.log(`Fetched ${name} (${inMegabytes(size)}).`);
  });
}

async function describeNewest(place: Place): Promise<void> {
  const { createdAt } = (await listStoredBackups(place)).at(-1) ?? {};
  if (!createdAt) throw new Failure('The server sent no backup. Run `jointly doctor` there.');
  console.log(`The newest backup in ${place.shown} is from ${inUtc(createdAt)}. Only your secret opens it.`);
  if (Date.now() - Date.parse(createdAt) > overdueAfterMs)
    throw new Failure('The server has made no backup since then. Run `jointly doctor` there.');
}

const command = commandForServer('fetch-backups')
  .description(`Copies the server’s ${backupsToFetch} newest backups to this computer, unless they are here already.`)
  .option('--to <folder>', 'where the backups are kept', readPath, join(homedir(), 'jointly-backups'))
  .action(withAdvice(fetchBackups));

async function main(): Promise<void> {
  requirePassedOptions(command);
  await command.parseAsync();
}

main().catch(report);
