import { join } from 'node:path';
import { freshDirectory, startFails } from '../../../support/harness/spawned-server';
import { openKeys } from '@jointly/privacy';
import { exampleAppend, kaffa, sesame } from '../../contract/example-events';
import { Nodes } from '../nodes';
import { startStandIn } from '../stand-in/stand-in';

test('A server with the keys of another log refuses to start, and does not write them to the database', async () => {
  const standIn = await startStandIn();
  const nodes = new Nodes();
  try {
    const log = await nodes.open(standIn);
    const owner = openKeys(join(nodes.newDirectory(), 'keys'));
    const { id: keyId } = owner.store.keyFor(kaffa, 'person');
    owner.store.close();
    const { events, ...append } = exampleAppend(sesame);
    const name = { ciphertext: 'AA', nonce: 'AA', keyId, fieldKeyId: 'AA' };
    await log.append({ ...append, events: events.map((event) => ({ ...event, data: { ...event.data, name } })) });
    const other = freshDirectory();
    openKeys(join(other, 'keys')).store.close();
    const settings = { JOINTLY_DATA_DIR: other, JOINTLY_EVENT_STORE_URL: standIn.url };
    // Its copy of the log is still empty when it starts.
    standIn.faults.onSubscribe('refuse', 2);
    expect(await startFails(settings)).toContain(keyId);
    expect(standIn.log.streams.has('log-keys')).toBe(false);
  } finally {
    await nodes.discard();
    standIn.stop();
  }
});
