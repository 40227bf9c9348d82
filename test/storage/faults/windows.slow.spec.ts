import fs from 'node:fs';
import { join } from 'node:path';
import { openKeys, SharedFolder } from '@jointly/privacy';
import { backUpLog, openSqliteEventStore, restoreLog } from '@jointly/event-store';
import { freshDirectory } from '../../support/harness/spawned-server';

const refusal = Object.assign(new Error('EPERM: operation not permitted, fsync'), { code: 'EPERM' });

// This is an imitation of the two differences that are known. It does not replace a run on Windows.
describe('On a system that calls itself Windows, refuses to sync a directory and has no file modes', () => {
  const { platform } = process;
  let directory: string;

  beforeEach(async () => {
    directory = freshDirectory();
    const { fsyncSync } = fs;
    jest.spyOn(fs, 'fsyncSync').mockImplementation((file) => {
      if (fs.fstatSync(file).isDirectory()) throw refusal;
      fsyncSync(file);
    });
    const handle = await fs.promises.open(directory);
    jest.spyOn(Object.getPrototypeOf(handle), 'sync').mockImplementation(async function (this: unknown) {
      fs.fsyncSync((this as typeof handle).fd);
    });
    await handle.close();
    Object.defineProperty(process, 'platform', { value: 'win32' });
  });
  afterEach(() => {
    Object.defineProperty(process, 'platform', { value: platform });
    jest.restoreAllMocks();
  });

  it('the server creates its keys and opens them again', () => {
    const first = openKeys(directory);
    first.store.close();
    for (const name of fs.readdirSync(directory)) fs.chmodSync(join(directory, name), 0o666);
    const second = openKeys(directory);
    second.store.close();
    expect(second.secrets.token).toEqual(first.secrets.token);
  });

  it('an uploaded document is stored', async () => {
    const folder = new SharedFolder(join(directory, 'papers'));
    await folder.write('paper', Buffer.from('Signed'));
    expect(String(await folder.read('paper'))).toBe('Signed');
  });

  it('an operator makes a backup and restores it', async () => {
    const [log, backup, restored] = ['log', 'backup', 'restored'].map((name) => join(directory, name));
    await (await openSqliteEventStore({ directory: log!, clock: 'controlled' })).close();
    await backUpLog({ directory: log!, to: backup! });
    await restoreLog({ backup: backup!, directory: restored! });
    expect(fs.readdirSync(restored!)).toContain('log.db');
  });
});
