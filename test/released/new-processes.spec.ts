import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { openSqliteFeed } from '@jointly/event-store';
import { prepareProcesses } from '@jointly/installation';
import { openKeys } from '@jointly/privacy';
import { ProcessDatabase } from '@jointly/processes';
import { afterTest } from '../support/harness/story';
import { holdBackEvents } from './prepared-upgrade';
import { releasedData } from './release';

test('A new process that is prepared beside 0.6 parks only the event whose consequences are missing', async () => {
  const directory = releasedData('0.6.0');
  afterTest(() => rmSync(directory, { recursive: true }));
  const lastBilledRecord = `SELECT max(position) FROM events
    WHERE body LIKE '%"JointActionRecorded"%' AND body LIKE '%"postings":[{%'`;
  const consequences = holdBackEvents(directory, lastBilledRecord);
  const feed = openSqliteFeed(join(directory, 'log'));
  const keys = openKeys(join(directory, 'keys'));
  const head = await feed.head();

  await prepareProcesses(directory, feed, keys);

  const prepared = new ProcessDatabase(join(directory, 'read/processes.db.next'));
  const parkedIds = prepared.parked('record-settlement 2').map(({ event }) => event.eventId);
  expect(parkedIds).toEqual([await feed.eventAt(head)]);
  expect(prepared.checkpoint('record-settlement 2')?.position).toBe(head);
  expect(prepared.checkpoint('round-settlement')).toBeUndefined();
  expect(await feed.head()).toBe(head);
  for (const opened of [prepared, feed, keys.store]) await opened.close();
  consequences.writeRest();
});
