import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { openChannels } from './channels';

/** A message hook that closes each connection soon after its answer, in a thread of its own. */
const hook = `
  const { createServer } = require('node:http');
  const server = createServer((request, response) => {
    request.resume();
    response.writeHead(204).end(() => setTimeout(() => request.socket.destroy(), 50));
  });
  server.keepAliveTimeout = 0;
  server.listen(0, '127.0.0.1', () => require('node:worker_threads').parentPort.postMessage(server.address().port));
`;

test('A message is delivered although the hook closed the last connection while the server was busy', async () => {
  const worker = new Worker(hook, { eval: true });
  const [port] = (await once(worker, 'message')) as [number];
  const messageHookUrl = `http://127.0.0.1:${port}/`;
  const { PHONE: send } = openChannels({ messageHookUrl, messageHookSecret: 'whsec_c2VjcmV0' });
  const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'Seed', parts: {} };
  await send!('+251911000001', 'message_1', letter);
  await pause(10);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await send!('+251911000001', 'message_2', letter);
  await worker.terminate();
});
