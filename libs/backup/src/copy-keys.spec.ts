import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AssociationId } from '@jointly/kernel';
import { openKeys } from '@jointly/privacy';
import { copyKeysAround } from './copy-keys';

const mill = 'mill' as AssociationId;

it('A backup has the encryption keys of people who are registered or erased while the log is being copied', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'jointly-keys-'));
  const { store } = openKeys(join(dataDir, 'keys'));
  const ids = ['erased before', 'erased meanwhile'].map((person) => store.keyFor(mill, person).id);
  store.destroy(mill, 'erased before');
  const copyLog = async () => {
    store.destroy(mill, 'erased meanwhile');
    ids.push(store.keyFor(mill, 'entered meanwhile').id);
  };

  const masterKey = await copyKeysAround(copyLog, { dataDir }, join(dataDir, 'copy'));

  const copy = openKeys(join(dataDir, 'copy'), masterKey).store;
  const areDestroyed = ids.map((id) => copy.find(id) === 'destroyed');
  for (const opened of [store, copy]) opened.close();
  rmSync(dataDir, { recursive: true });
  expect(areDestroyed).toEqual([true, false, false]);
});
