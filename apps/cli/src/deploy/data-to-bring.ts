// The data that `npm run deploy` takes to the server: a backup, or the installation on this computer.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  createBackup,
  describeLog,
  findBackup,
  newSecret,
  verifyBackup,
  type Entry,
  type Manifest,
} from '@jointly/backup';
import { holdLock, LogLocked } from '@jointly/event-store';
import { movedNotePath } from '@jointly/installation';
import { Failure } from '@jointly/terminal';
import { version } from '@jointly/version';
import { askSecret, type SecretOptions } from '../backup/ask-secret';
import { describeBackupContents, inUtc } from '../backup/in-words';
import { backupSettings } from '../backup/settings';
import { readPath } from './arguments';
import { fileEntry } from './server-script';

export interface DataToBring {
  /** It stays the same while the data does, so that the server can recognise a repeated command. */
  readonly id: string;
  readonly backup: Entry;
  readonly secret: string;
}

const identify = ({ logId, events }: Pick<Manifest, 'logId' | 'events'>): string => `${logId}-${events}`;

const demoRefusal = 'This data is that of a demonstration, whose clock is set by hand. A server can’t use it.';

/** Opens a backup and checks all of it, so that a wrong secret or a damaged file never reaches the server. */
export async function openBackup(text: string, options: SecretOptions): Promise<DataToBring> {
  const backupTo = process.env['JOINTLY_BACKUP_TO'];
  const found = await findBackup(text === 'latest' && backupTo ? text : readPath(text), backupTo, '');
  const secret = await askSecret(options);
  const { manifest } = await verifyBackup({ ...found, secret, version });
  if (manifest.clock !== 'wall') throw new Failure(demoRefusal);
  console.log(`The backup is from ${inUtc(manifest.createdAt)}. It has ${describeBackupContents(manifest)}.`);
  const { size = 0 } = (await found.place.list()).find(({ name }) => name === found.name) ?? {};
  const backup = { name: `backup/${found.name}`, size, content: found.place.read(found.name) };
  return { id: identify(manifest), backup, secret };
}

/**
 * During and after a move, a note in the data directory keeps Jointly from starting here. After it, the note begins so.
 */
const finishedMove = 'This data has moved to';

/** The installation that `npm start` runs on this computer. */
export class LocalInstallation {
  private readonly directory = resolve(process.env['JOINTLY_DATA_DIR'] ?? 'data');
  private readonly note = movedNotePath(this.directory);
  private readonly lock: ReturnType<typeof holdLock>;
  readonly id: string;

  /** Locks the installation until this process ends, so that nothing is entered that would stay behind. */
  constructor() {
    if (!existsSync(join(this.directory, 'log/log.db')) || !describeLog(this.directory).hasAssociation)
      throw new Failure(
        `There is no association in ${this.directory}. Leave out --with-data, or set JOINTLY_DATA_DIR.`,
      );
    this.requireNotMoved();
    this.lock = this.holdLog();
    const log = describeLog(this.directory);
    if (log.clock !== 'wall') throw new Failure(demoRefusal);
    this.id = identify(log);
  }

  /** Keeps the installation from starting here, and packs it with a secret that is used only this once. */
  async pack(folder: string, domain: string): Promise<DataToBring> {
    const { secret, publicKey: backupPublicKey } = await newSecret();
    const settings = { ...backupSettings(this.directory), backupTo: undefined, backupPublicKey };
    const { path } = await createBackup({ ...settings, to: folder, backupKeep: 1, version });
    const advice = 'To finish the move, repeat `npm run deploy` with --with-data.';
    writeFileSync(this.note, `This data is on its way to https://${domain}. ${advice}\n`, { flush: true });
    return { id: this.id, backup: fileEntry('backup/from-laptop.tar.gz.age', path), secret };
  }

  noteArrival(domain: string): void {
    writeFileSync(this.note, `${finishedMove} https://${domain}. Work there from now on.\n`, { flush: true });
    this.lock.close();
    console.log(`\nOnce you have fetched a backup, delete ${this.directory}. It has the same keys as the server.`);
  }

  /** The server has gone on since the move, so this copy would bring back an old state. */
  private requireNotMoved(): void {
    const note = existsSync(this.note) ? readFileSync(this.note, 'utf8').trim() : '';
    if (!note.startsWith(finishedMove)) return;
    throw new Failure(
      `${note} To upgrade that server, leave out --with-data. To bring it back, use --restore. To send this old copy anyway, delete ${this.note}.`,
    );
  }

  private holdLog(): ReturnType<typeof holdLock> {
    try {
      return holdLock(join(this.directory, 'log'));
    } catch (error) {
      if (!(error instanceof LogLocked)) throw error;
      throw new Failure('Jointly still runs on this computer. Stop it with Ctrl+C, and run this command again.');
    }
  }
}
