import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { SMTPServer } from 'smtp-server';
import { AddressRefused } from './channel';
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

test('A message reaches the message hook even if the hook closed the previous connection unnoticed', async () => {
  const worker = new Worker(hook, { eval: true });
  const [port] = (await once(worker, 'message')) as [number];
  const messageHookUrl = `http://127.0.0.1:${port}/`;
  const { PHONE: send } = openChannels({ messageHookUrl, messageHookSecret: 'whsec_c2VjcmV0' });
  const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'Seed', short: 'Seed', parts: {} };
  await send!('+251911000001', 'message_1', letter);
  await pause(10);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  await send!('+251911000001', 'message_2', letter);
  await worker.terminate();
});

test('An e-mail address with a comma fails with AddressRefused, without a connection to the mail server', async () => {
  let connections = 0;
  const smtp = createServer((socket) => socket.end(`421 ${++connections}\r\n`)).listen(0, '127.0.0.1');
  await once(smtp, 'listening');
  const smtpUrl = `smtp://127.0.0.1:${(smtp.address() as AddressInfo).port}`;
  const { EMAIL: send } = openChannels({ smtpUrl, mailFrom: 'jointly@example.org' });
  const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'Seed', short: 'Seed', parts: {} };
  const failure = await send!('hawi,bekele@example.org', 'message_1', letter).catch((error: unknown) => error);
  smtp.close();
  expect([failure instanceof AddressRefused, connections]).toEqual([true, 0]);
});

test.each([
  ['onRcptTo', 550, '5.1.1 No such user', true],
  ['onRcptTo', 556, '5.1.10 This domain takes no mail', true],
  ['onRcptTo', 550, '5.4.5 Daily sending quota exceeded', false],
  ['onRcptTo', 554, '5.7.1 Relay access denied', false],
  ['onRcptTo', 553, '5.1.8 Sender address rejected', false],
  ['onRcptTo', 450, '4.1.1 Try again later', false],
  ['onMailFrom', 530, '5.7.0 Authentication required', false],
  ['onMailFrom', 550, '5.1.0 Sender unknown', false],
])(
  'If a mail server answers %s with "%s %s", the error is AddressRefused: %s',
  async (step, responseCode, words, isWrong) => {
    const refuse = (_address: unknown, _session: unknown, done: (error: Error) => void) =>
      done(Object.assign(new Error(words), { responseCode }));
    const smtp = new SMTPServer({
      authOptional: true,
      disabledCommands: ['STARTTLS'],
      closeTimeout: 50,
      [step]: refuse,
    });
    await once(smtp.listen(0, '127.0.0.1'), 'listening');
    const smtpUrl = `smtp://127.0.0.1:${(smtp.server.address() as AddressInfo).port}`;
    const { EMAIL: send } = openChannels({ smtpUrl, mailFrom: 'jointly@example.org' });
    const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'Seed', short: 'Seed', parts: {} };
    const failure = (await send!('hawi@example.org', 'message_1', letter).catch((error: unknown) => error)) as Error;
    await new Promise<void>((done) => smtp.close(() => done()));
    expect([failure instanceof AddressRefused, failure.message]).toEqual([isWrong, expect.stringContaining(words)]);
  },
);
