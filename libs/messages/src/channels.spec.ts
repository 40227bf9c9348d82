import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { AddressRefused, openChannels } from './channels';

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

test('No mail is sent to a recorded address with a comma', async () => {
  let connections = 0;
  const smtp = createServer((socket) => socket.end(`421 ${++connections}\r\n`)).listen(0, '127.0.0.1');
  await once(smtp, 'listening');
  const smtpUrl = `smtp://127.0.0.1:${(smtp.address() as AddressInfo).port}`;
  const { EMAIL: send } = openChannels({ smtpUrl, mailFrom: 'jointly@example.org' });
  const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'Seed', parts: {} };
  const failure = await send!('hawi,bekele@example.org', 'message_1', letter).catch((error: unknown) => error);
  smtp.close();
  expect([failure instanceof AddressRefused, connections]).toEqual([true, 0]);
});
