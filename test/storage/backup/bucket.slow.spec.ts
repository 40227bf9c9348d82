import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Bucket } from '@jointly/papers';
import { itWith } from '../faults/real-faults';
import { jointly } from '../../support/harness/command-line';
import { runShipped } from '../faults/operator';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { startSeaweed } from '../papers/seaweed';
import { found } from '../../support/scenes/village';
import { backupKeys, enterWithPaper, filesIn, generous, pathIn } from './scene';

itWith(['seaweedfs'], 'papers in a bucket are backed up to a bucket, and restored on an empty machine', async () => {
  const { setting, stop, keepVersions, listVersions } = await startSeaweed();
  const root = freshDirectory();
  const { making, opening } = await backupKeys();
  const papers = { JOINTLY_PAPERS_DIR: `${setting}/first` };
  const place = { JOINTLY_BACKUP_TO: `${setting}/backups`, JOINTLY_BACKUP_KEEP: '1' };
  const run = (name: string, args: string[], settings: object = {}) =>
    jointly(join(root, name), ['backup', ...args], { ...making, ...opening, ...place, ...settings });
  try {
    expect((await keepVersions()).status).toBe(200);
    const server = await SpawnedServer.here(join(root, 'data'), { ...generous, ...papers });
    const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
    // Together they need two parts.
    const names = [await enterWithPaper(server, village, 9_000_000), await enterWithPaper(server, village, 9_000_000)];
    await run('data', ['create'], papers);
    const made = await run('data', ['create'], papers);
    await server.stop();
    expect(made).toEqual({ code: 0, err: '', out: expect.stringMatching(/2 papers.*\nDeleted 1 older backup/) });
    expect(await listVersions('backups/')).toHaveLength(1);
    const { out: listed } = await run('empty', ['list']);
    expect([listed.split('\n').length, pathIn({ out: listed })]).toEqual([2, pathIn(made)]);
    expect(listed).not.toContain('secret');

    expect(await run('empty', ['restore', pathIn(made)])).toMatchObject({ code: 0, err: '' });
    const files = filesIn(join(root, 'empty'));
    expect(names.map((name) => `evidence/village/${files[name]}`)).toEqual(names);

    const other = { JOINTLY_PAPERS_DIR: `${setting}/second` };
    expect(await run('second', ['restore', 'latest'], other)).toMatchObject({ code: 0, err: '' });
    for (const name of names) expect(await Bucket.at(other.JOINTLY_PAPERS_DIR).has(name)).toBe(true);
    expect(await jointly(join(root, 'second'), ['store', 'verify'], other)).toMatchObject({ code: 0, err: '' });

    // Somebody deletes the last backup by mistake. It stays as a version when one from a wrong clock expires.
    const backups = Bucket.at(place.JOINTLY_BACKUP_TO);
    const deletedName = basename(pathIn(made));
    const ofAnotherLog = 'jointly-2020-01-01T020000Z-00000000.tar.gz.age';
    for (const name of [ofAnotherLog, deletedName.replace(/\d{4}/, '2999')])
      await backups.write(name, Buffer.from('.'));
    for (const name of [ofAnotherLog, deletedName]) await backups.remove(name);
    const newestName = basename(pathIn(await run('data', ['create'], papers)));
    const keptNames = new Set((await listVersions('backups/')).map((key) => basename(key)));
    const { text: findings } = await runShipped('doctor', {
      ...making,
      ...place,
      ...papers,
      JOINTLY_DATA_DIR: join(root, 'data'),
    });
    expect(findings).toContain('keeps versions of deleted backups');
    expect(keptNames).toEqual(new Set([ofAnotherLog, deletedName, newestName]));

    const refused = await run('data', ['create', setting.replace('secret', 'hidden')], papers);
    expect([refused.code, refused.err]).toEqual([1, expect.stringMatching(/^jointly: The bucket .*403 Signature/)]);
    expect(refused.err).not.toContain('hidden');
  } finally {
    await stop();
    rmSync(root, { recursive: true });
  }
});
