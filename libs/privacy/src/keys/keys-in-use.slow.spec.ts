import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KeysInUse, openKeys, rotateMasterKey } from '..';

// SQLite waits five seconds for the lock.
it('rotateMasterKey throws KeysInUse while a server has the keys open', () => {
  const directory = join(mkdtempSync(join(tmpdir(), 'jointly-keydir-')), 'keys');
  const running = openKeys(directory);
  expect(() => rotateMasterKey(directory)).toThrow(KeysInUse);
  running.store.close();
  rotateMasterKey(directory);
});
