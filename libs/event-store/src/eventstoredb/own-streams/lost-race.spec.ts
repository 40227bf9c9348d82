import type { Connection } from '../client/connection';
import { CallFailed } from '../errors';
import { identify } from './identity';
import { markOfPapers } from './papers-stream';

/** A cluster refuses the second of two appends even before the first is replicated and can be read. */
const connection = {
  appendEvents: async () => ({ is: 'wrong version', actual: 0 }),
  readStream: async () => [],
} as unknown as Connection;

it.each([
  ['the identity of the log', () => identify(connection, 'wall')],
  ['the mark of papers', () => markOfPapers(connection, 'place')],
])('a call can be repeated if another server is just writing %s', async (_, call) => {
  await expect(call()).rejects.toThrow(CallFailed);
});
