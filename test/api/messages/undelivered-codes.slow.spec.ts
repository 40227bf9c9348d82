import { ContactIndex } from '../../../apps/api/src/features/messages/contact-index';
import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found, type Village } from '../../support/scenes/village';
import { phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';
import { startSmsProvider } from './sms-stand-in';

async function approveCodes({ by, members }: Village): Promise<void> {
  const personIds = members.map(({ personId }) => personId);
  await by.treasurer.does('decide', verdict(await by.coordinator.does('prepareSignInSheet', { personIds }, proposals)));
}

test('A sign-in code that can’t reach a telephone number goes by e-mail, or is shown to officers as not sent', async () => {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const [withEmail = '', withoutEmail = ''] = village.members.map(({ personId }) => personId);
  receivers.unknown = phoneOf(0);
  await isReachedBy(village, withEmail, { email: 'one@example.org' });
  for (const personId of [withEmail, withoutEmail]) await isReachedBy(village, personId, { phone: phoneOf(0) });
  await approveCodes(village);

  await receivers.told('one@example.org', 'Your code');
  const ask = () => village.by.coordinator.ask('{ signInSheets { codes { isSent } } messages { obstacle } }');
  const { signInSheets, messages } = await eventually(ask, (answer) => !answer.signInSheets[0].codes[1].isSent);
  expect(signInSheets).toEqual([{ codes: [{ isSent: true }, { isSent: false }] }]);
  expect(messages).toContainEqual({ obstacle: 'REFUSED' });

  await moveClock(server, '2026-01-05T12:00:00Z');
  await isReachedBy(village, withoutEmail, { phone: phoneOf(1) });
  await receivers.told(phoneOf(1), 'Your code');

  // A request that fails after its answer is in the health report for a quarter of an hour.
  jest.spyOn(ContactIndex.prototype, 'findAssociations').mockRejectedValueOnce(new Error('The disk failed.'));
  afterTest(() => jest.restoreAllMocks());
  const body = new URLSearchParams({ to: phoneOf(1), then: '/' });
  await fetch(`${server.url}/enter`, { method: 'POST', headers: { origin: publicUrl }, body });
  const dropped = 'A code to sign in was dropped at 2026-01-05T12:00:00.000Z.';
  await eventually(
    () => healthOf(server),
    (text) => text.includes(dropped),
  );
  await moveClock(server, '2026-01-05T12:15:00Z');
  expect(await healthOf(server)).not.toContain(dropped);
});

const publicUrl = 'http://127.0.0.1:4310';

const healthOf = async ({ url }: SpawnedServer) => (await fetch(`${url}/health/ready`)).text();

async function approveOneCode(server: SpawnedServer): Promise<void> {
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  await isReachedBy(village, village.members[0]?.personId ?? '', { phone: phoneOf(0) });
  await approveCodes(village);
}

async function codeOn(server: SpawnedServer) {
  const coordinator = await Client.of(server, 'coordinator@village', 'village');
  return (await coordinator.ask('{ signInSheets { codes { isSent hasFailed } } }')).signInSheets[0].codes[0];
}

async function readMessagesPage(server: SpawnedServer): Promise<string> {
  const open = await signedIn(server, await Client.of(server, 'coordinator@village', 'village'), publicUrl);
  return (await open('/village/people/messages')).text();
}

test('A wrong key for the SMS provider is reported from the start, and sign-in codes fail until it is corrected', async () => {
  const sms = await startSmsProvider();
  const settings = { ...sms.settings, JOINTLY_PUBLIC_URL: publicUrl };
  let server = await SpawnedServer.here(undefined, { ...settings, JOINTLY_SMS_SECRET: 'mistyped' });
  afterTest(() => server.discard().finally(sms.stop));
  const atStart = await eventually(
    () => healthOf(server),
    (text) => text.includes('After a correction, restart the server.'),
  );
  expect(atStart).toContain('JOINTLY_SMS_SECRET');

  await approveOneCode(server);
  expect(
    await eventually(
      () => codeOn(server),
      ({ hasFailed }) => hasFailed,
      60_000,
    ),
  ).toEqual({ isSent: false, hasFailed: true });
  expect(await readMessagesPage(server)).toMatch(
    /1 sign-in code could not be sent.*the sign-in code could not be sent/s,
  );

  await server.stop();
  server = await SpawnedServer.here(server.directory, settings);
  const codes = async () => sms.texts.filter(({ message }) => message.includes('Your code'));
  expect(await eventually(codes, ({ length }) => length > 0, 60_000)).toMatchObject([{ to: phoneOf(0) }]);
  expect(await codeOn(server)).toEqual({ isSent: true, hasFailed: false });
  expect(await readMessagesPage(server)).not.toContain('could not be sent');
});

test('The health report mentions an undelivered sign-in code while its delivery is being retried', async () => {
  const receivers = await Receivers.start();
  // In a process of its own, so that its tries end with it.
  let server = await SpawnedServer.start(undefined, receivers.settings);
  afterTest(() => server.discard().then(() => receivers.stop()));
  receivers.isDown = true;
  await approveOneCode(server);
  await eventually(
    () => healthOf(server),
    (text) => text.includes('A code to sign in is not delivered yet'),
    60_000,
  );

  await server.stop();
  receivers.isDown = false;
  server = await SpawnedServer.here(server.directory, receivers.settings);
  await receivers.told(phoneOf(0), 'Your code');
  expect(await codeOn(server)).toEqual({ isSent: true, hasFailed: false });
});
