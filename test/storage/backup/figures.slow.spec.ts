import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { differencesAt, questionsOf, releasedData, releasedServer } from '../../released/release';
import { backupKeys, filesIn } from './scene';

test('An earlier release’s demo data has the same documents and query answers after a backup and a restore', async () => {
  const release = '0.2.0';
  const original = releasedData(release);
  const root = freshDirectory();
  afterTest(async () => [original, root].forEach((folder) => rmSync(folder, { recursive: true })));
  const { making, opening } = await backupKeys();
  const dataDir = join(root, 'data');
  expect(await jointly(original, ['backup', 'create', root], making)).toMatchObject({ code: 0, err: '' });
  expect(await jointly(dataDir, ['backup', 'restore', root], opening)).toMatchObject({ code: 0, err: '' });
  expect(filesIn(join(dataDir, 'evidence'))).toEqual(filesIn(join(original, 'evidence')));
  const { server } = await releasedServer(release, dataDir);
  const differences: string[] = [];
  try {
    for (const question of questionsOf(release)) differences.push(...(await differencesAt(server, question)));
  } finally {
    await server.stop();
  }
  expect(differences).toEqual([]);
});
