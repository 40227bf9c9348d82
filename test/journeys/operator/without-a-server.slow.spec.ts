import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { noStream, openSqliteEventStore } from '@jointly/event-store';
import { leafBody } from '@jointly/kernel';
import { openKeys } from '@jointly/privacy';
import { appendOfBytes, exampleAppend, purchase, sesame } from '../../storage/contract/example-events';
import { itWith, SmallDisk } from '../../storage/faults/real-faults';
import { jointly as run, type Ran } from '../../support/harness/command-line';
import { freshDirectory } from '../../support/harness/spawned-server';

describe('An operator at the command line, with no server running,', () => {
  let directory: string;
  beforeEach(async () => {
    directory = freshDirectory();
    openKeys(at('keys')).store.close();
    const store = await openSqliteEventStore({ directory: at('log'), clock: 'controlled' });
    await store.append(exampleAppend(sesame, noStream, 3));
    for (let n = 0; n < 6; n++) await store.append(appendOfBytes(purchase(`large${n}`), 230 * 1024, leafBody));
    await store.close();
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  const at = (...path: string[]): string => join(directory, ...path);
  const jointly = (args: readonly string[], settings: object = {}): Promise<Ran> => run(directory, args, settings);

  it('gets a backup that includes the sealed bids, even if settings are empty strings', async () => {
    mkdirSync(at('bids'));
    writeFileSync(at('bids', 'tender_1'), 'sealed');
    const settings = { JOINTLY_PAPERS_DIR: '', JOINTLY_EVENT_STORE_URL: '' };
    expect(await jointly(['store', 'backup', at('backup')], settings)).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(at('backup', 'bids', 'tender_1'), 'utf8')).toBe('sealed');
  });

  it('gets a backup that includes sealed bids that were deleted or added while it was being made', async () => {
    mkdirSync(at('bids'));
    writeFileSync(at('bids', 'tender_1'), 'sealed');
    const backup = jointly(['store', 'backup', at('backup')]);
    while (!existsSync(at('backup', 'log.db.partial'))) await nextTurn();
    rmSync(at('bids', 'tender_1'));
    writeFileSync(at('bids', 'tender_2'), 'later');
    expect((await backup).code).toBe(0);
    expect(readdirSync(at('backup', 'bids'))).toEqual(['tender_1', 'tender_2']);
  });

  it('is left with no partial file of a sealed bid after a restore that was killed', async () => {
    const size = 50 * 1_048_576;
    mkdirSync(at('bids'));
    writeFileSync(at('bids', 'tender_1'), Buffer.alloc(size));
    await jointly(['store', 'backup', at('backup')]);
    const args = ['store', 'restore', at('backup'), '--data-dir', at('restored')];
    const restore = spawn(process.execPath, ['dist/apps/cli/src/main.js', ...args], { stdio: 'inherit' });
    const bids = at('restored', 'bids');
    while (!existsSync(bids) || readdirSync(bids).length === 0) await nextTurn();
    restore.kill('SIGKILL');
    await once(restore, 'exit');
    const bid = join(bids, 'tender_1');
    expect(existsSync(bid) ? statSync(bid).size : size).toBe(size);
  });

  it('is told in one sentence to set JOINTLY_MASTER_KEY if master.key is missing', async () => {
    rmSync(at('keys', 'master.key'));
    const { code, err } = await jointly(['audit', 'key']);
    expect([code, err]).toEqual([1, expect.stringMatching(/^jointly: .* set JOINTLY_MASTER_KEY.*\n$/)]);
  });

  itWith(['a mounted tmpfs'], 'is told in one sentence that the disk for a backup is full', async () => {
    const disk = new SmallDisk(at('disk'), 1);
    try {
      const { code, err } = await jointly(['store', 'backup', join(disk.path, 'backup')]);
      expect([code, err]).toEqual([1, expect.stringMatching(/^jointly: .*disk is full.*\n$/)]);
      expect(existsSync(join(disk.path, 'backup', 'log.db'))).toBe(false);
    } finally {
      disk.remove();
    }
  });

  it('gets an audit checkpoint from the EventStoreDB log, not from the old SQLite log, after a move to EventStoreDB', async () => {
    const copy = await openSqliteEventStore({ directory: at('log-copy'), clock: 'controlled' });
    await copy.append(exampleAppend(sesame, noStream, 42));
    await copy.close();
    const onServer = { JOINTLY_EVENT_STORE_URL: 'esdb://127.0.0.1:2113?tls=false' };
    const eventsIn = async (settings: object) =>
      (await jointly(['audit', 'checkpoint', 'kaffa'], settings)).out.split('\n')[1];
    expect([await eventsIn(onServer), await eventsIn({})]).toEqual(['42', '9']);
  });

  it('can continue an audit export after a restore, unless the export has events that the restore lost', async () => {
    const exportTo = (file: string): Promise<Ran> => jointly(['audit', 'export', 'kaffa', '--to', at(file)]);
    const restore = (): Promise<Ran> => jointly(['store', 'restore', at('backup'), '--replace']);
    await jointly(['store', 'backup', at('backup')]);
    await exportTo('before.ndjson');
    await restore();
    await exportTo('lost.ndjson');
    const lost = readFileSync(at('lost.ndjson'), 'utf8');
    await restore();
    expect((await exportTo('before.ndjson')).code).toBe(0);
    expect(readFileSync(at('before.ndjson'), 'utf8')).toContain('LogRestored');
    const { code, err } = await exportTo('lost.ndjson');
    expect([code, err]).toEqual([1, expect.stringMatching(/^jointly: .* has events that this log does not have.*\n$/)]);
    expect(readFileSync(at('lost.ndjson'), 'utf8')).toBe(lost);
  });
});
