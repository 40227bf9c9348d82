// On macOS, fsync leaves data in the disk's cache. Only a Mac could show the loss, so this asks SQLite for its settings.
import { createSecretKey } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { openDatabase, type Database } from '@jointly/sqlite';
import { backUpLog, openSqliteEventStore, restoreLog } from '@jointly/event-store';
import { SqliteKeyStore } from '@jointly/privacy';

const parent = mkdtempSync(join(tmpdir(), 'jointly-full-sync-'));
afterAll(() => rmSync(parent, { recursive: true }));
afterEach(() => jest.restoreAllMocks());

const prototype: Database = Object.getPrototypeOf(openDatabase(':memory:').close());
const reallyClose = Reflect.get(prototype, 'close');

it('The log, its backup, a restored log and the keys are opened with fullfsync', async () => {
  const settings = new Set<string>();
  jest.spyOn(prototype, 'close').mockImplementation(function (this: Database) {
    const values = ['fullfsync', 'checkpoint_fullfsync'].map((name) => this.pragma(name, { simple: true }));
    if (!this.readonly) settings.add([basename(this.name), ...values].join(' '));
    return reallyClose.call(this);
  });
  const directory = mkdtempSync(join(parent, 'log-'));
  const backup = join(parent, 'backup');
  await (await openSqliteEventStore({ directory, clock: 'wall' })).close();
  await backUpLog({ directory, to: backup });
  await restoreLog({ backup, directory, replace: true });
  new SqliteKeyStore(join(parent, 'keys.db'), createSecretKey(Buffer.alloc(32, 7))).close();
  expect([...settings].filter((file) => !file.startsWith('lock.db'))).toEqual([
    'log.db 1 1',
    'log.db.partial 1 1',
    'log.db.restoring 1 1',
    'keys.db 1 1',
  ]);
});
