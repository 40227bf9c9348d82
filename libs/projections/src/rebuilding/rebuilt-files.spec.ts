import { openReadModel } from '../reading/open-read-model';
import { rebuildProjections } from './rebuild';
import { takeRebuiltFile } from './rebuilt-files';
import { counter, logOf, numbers, registry } from '../testing/fixture-log';
import { ledger } from '../testing/fixture-projections';
import { removeTemporaryDirectories, start, temporaryDirectory } from '../testing/fixture-run';

afterAll(removeTemporaryDirectories);

// oxlint-disable-next-line jointly/no-silenced-test -- Windows can't replace an open file, so the switch waits for a restart
const itOnUnix = process.platform === 'win32' ? it.skip : it;

itOnUnix('A reader’s first query during the switch to a rebuilt file gets the rows of the old file', async () => {
  const feed = logOf(numbers(10));
  const directory = temporaryDirectory();
  const before = start(feed, directory, [ledger]);
  await before.until(({ projections }) => projections[0]!.position === 10n);
  const reader = openReadModel(directory, ledger);
  await before.stop();
  for (let n = 0; n < 500; n++) feed.count(counter('new'), 1);
  await rebuildProjections({ feed, registry, directory, projections: [ledger], isInUse: true });
  takeRebuiltFile(directory, ledger);
  for (let n = 0; n < 500; n++) feed.count(counter('new'), 1);
  const after = start(feed, directory, [ledger]);
  await after.until(({ projections }) => projections[0]!.position === 1_010n);
  expect(await reader.selectFrom('entries').selectAll().execute()).toHaveLength(10);
  await Promise.all([reader.destroy(), after.stop()]);
});
