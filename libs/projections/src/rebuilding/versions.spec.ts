import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ledger, totals } from '../testing/fixture-projections';
import { removeTemporaryDirectories, temporaryDirectory } from '../testing/fixture-run';
import { removeSupersededFiles } from './versions';

afterAll(removeTemporaryDirectories);

it('Only the files of earlier versions are deleted as superseded', async () => {
  const directory = temporaryDirectory();
  const superseded = ['', '-wal', '-shm', '.stopped', '.next', '.rebuild'].map((suffix) => `ledger.v9.db${suffix}`);
  const own = ['ledger.v10.db', 'ledger.v10.db-wal', 'ledger.v10.db.next', 'totals.v2.db', 'lock.db'];
  const ofLaterVersion = ['ledger.v11.db.rebuild', 'ledger.v100.db.next', 'new-ledger.v1.db.next', 'processes.db.next'];
  for (const file of [...superseded, ...own, ...ofLaterVersion]) writeFileSync(join(directory, file), '');
  await removeSupersededFiles(directory, [
    { ...ledger, foldVersion: 10 },
    { ...totals, foldVersion: 2 },
  ]);
  expect(readdirSync(directory).toSorted()).toEqual([...own, ...ofLaterVersion].toSorted());
});
