import { randomBytes } from 'node:crypto';
import { examine } from '../../../apps/api/src/doctor/examine';
import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { Client, eventually, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { agreed } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { countEvents } from './count-events';
import { phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';
import { startSmsProvider, startTwilio } from './sms-stand-in';

type Settings = Record<string, string>;

const email = 'member@example.org';

async function startMailServer() {
  const receivers = await Receivers.start();
  afterTest(() => receivers.stop());
  const { JOINTLY_MESSAGE_HOOK_URL: _url, JOINTLY_MESSAGE_HOOK_SECRET: _secret, ...settings } = receivers.settings;
  // The doctor visits the public address, so it must lead to a server of this test.
  return {
    receivers,
    settingsWith: (sms: Settings) => ({ ...settings, ...sms, JOINTLY_PUBLIC_URL: sms['JOINTLY_SMS_URL']! }),
  };
}

const awaitEvents = (server: SpawnedServer, type: string, expected: number) =>
  eventually(
    async () => countEvents(server, type),
    (count) => count === expected,
    30_000,
  );

/** Each member orders by phone at night, and is told in the morning. Only the first one has an e-mail address. */
async function orderByPhone(server: SpawnedServer, memberCount: number): Promise<void> {
  const village = await found(server, 'village', memberCount);
  const { by, members, clusterId } = village;
  const { agreementId } = await agreed(village);
  await moveClock(server, '2026-01-05T19:00:00Z');
  const round = { agreementId, number: 1, clusterId, closesAt: '2026-01-20T14:00:00Z', pickUp: 'The store' };
  const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
  for (const [index, { personId, enterpriseId }] of members.entries()) {
    await isReachedBy(village, personId, { phone: phoneOf(index) });
    await by.coordinator.does('recordPhoneOrder', { roundId, enterpriseId, lines: [{ article: 'F1', quantity: '4' }] });
  }
  await isReachedBy(village, members[0]!.personId, { email });
  await moveClock(server, '2026-01-06T05:30:00Z');
  await awaitEvents(server, 'MessageSent', memberCount);
}

async function askDoctor({ directory }: SpawnedServer, settings: Settings, ...recipients: string[]) {
  const environment = { ...settings, JOINTLY_DATA_DIR: directory, JOINTLY_CLOCK: 'controlled' };
  const lines: Record<string, string> = {};
  for await (const [subject, { level, text }] of examine(environment, recipients)) lines[subject] = `${level} ${text}`;
  return lines;
}

test.each([
  ['Twilio', startTwilio, '30007'],
  ['Africa’s Talking', startSmsProvider, 'DoNotDisturbRejection'],
])('A loss that %s reports after a restart is followed up', async (_name, startProvider, reason) => {
  const sms = await startProvider();
  const { receivers, settingsWith } = await startMailServer();
  const settings = settingsWith(sms.settings);
  let server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().finally(sms.stop));
  await orderByPhone(server, 3);
  await server.stop();
  server = await SpawnedServer.here(server.directory, settings);
  const awaitFinding = (pattern: RegExp) =>
    eventually(
      async () => (await askDoctor(server, settings))['Text messages']!,
      (line) => pattern.test(line),
      30_000,
    );

  await step('the message goes by mail, once, and the doctor names the reason', async () => {
    // The mail server stays silent until the provider has its answers.
    receivers.greetsAfter = Promise.all([0, 0, 1].map((index) => sms.report(server, phoneOf(index), 'lost')));
    await receivers.greetsAfter;
    await moveClock(server, '2026-01-06T05:35:00Z');
    await awaitEvents(server, 'PhoneOrderMessageLost', 2);
    await awaitEvents(server, 'PhoneOrderTold', 1);
    expect(receivers.mails).toMatchObject([{ to: email, text: expect.stringContaining('Your order by phone') }]);
    expect(await awaitFinding(/^warning/)).toMatch(new RegExp(`^(?!.*(sesame|2519)).*${reason}`));
  });

  await step('a delivered message ends the warning', async () => {
    await sms.report(server, phoneOf(2), 'delivered');
    await moveClock(server, '2026-01-06T06:00:00Z');
    await awaitFinding(/^ok/);
  });

  await step('a lost notice goes by mail too', async () => {
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    await coordinator.does('sendNotice', { text: 'Bring bags.' });
    await awaitEvents(server, 'MessageSent', 6);
    await sms.report(server, phoneOf(0), 'lost');
    await receivers.told(email, 'Bring bags.');
  });

  await step('so does a lost sign-in code', async () => {
    const body = new URLSearchParams({ to: phoneOf(0), then: '/village/money' });
    await fetch(`${server.url}/enter`, { method: 'POST', headers: { origin: settings.JOINTLY_PUBLIC_URL }, body });
    await awaitEvents(server, 'DeliveryReportAwaited', 7);
    await sms.report(server, phoneOf(0), 'lost');
    await receivers.told(email, '?then=%2Fvillage%2Fmoney');
  });

  await step('the lost code still counts, and the page that a stranger named is not in the log', async () => {
    expect(countEvents(server, 'RecordSignInCodeFailed')).toBe(0);
    expect(countEvents(server, '/village/money')).toBe(0);
  });

  await step('the order of the member who heard nothing does not bind', async () => {
    await moveClock(server, '2026-01-07T06:30:00Z');
    expect(countEvents(server, 'BasketSet')).toBe(2);
  });
});

test.each([
  ['Twilio', startTwilio, 2],
  ['Africa’s Talking', startSmsProvider, 1],
])('An order whose message %s loses does not bind after a day without a server', async (_name, start, boundCount) => {
  const sms = await start();
  const settings = { ...sms.settings, JOINTLY_PUBLIC_URL: sms.settings.JOINTLY_SMS_URL };
  let server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().finally(sms.stop));
  await orderByPhone(server, 3);
  await server.stop();
  // Nobody hears what Africa's Talking posts now. The third message gets no report, which only Twilio can confirm.
  if (start === startTwilio) await sms.report(server, phoneOf(0), 'lost');
  server = await SpawnedServer.here(server.directory, { ...settings, JOINTLY_CLOCK_START: '2026-01-07T12:00:00.000Z' });
  await sms.report(server, phoneOf(1), 'delivered');
  await awaitEvents(server, 'PhoneOrderTold', boundCount);
  // A message that arrives only now leaves a whole day to object.
  if (start === startSmsProvider) expect(countEvents(server, 'BasketSet')).toBe(0);
  await moveClock(server, '2026-01-09T12:00:00Z');
  await awaitEvents(server, 'DeliveryReportClosed', 3);
  expect([countEvents(server, 'PhoneOrderTold'), countEvents(server, 'BasketSet')]).toEqual([boundCount, boundCount]);
});

test('An order binds after a day without a report, unless its message is known to be delayed', async () => {
  const sms = await startSmsProvider();
  const settings = { ...sms.settings, JOINTLY_PUBLIC_URL: sms.settings.JOINTLY_SMS_URL };
  const server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().finally(sms.stop));
  await orderByPhone(server, 2);
  const body = new URLSearchParams({ id: `ATXid_${phoneOf(0)}`, status: 'Buffered' });
  await fetch(`${server.url}/sms-reports`, { method: 'POST', body });
  await moveClock(server, '2026-01-07T05:30:00Z');
  await awaitEvents(server, 'BasketSet', 1);
  await moveClock(server, '2026-01-09T12:00:00Z');
  await awaitEvents(server, 'DeliveryReportClosed', 2);
  expect(countEvents(server, 'BasketSet')).toBe(1);
});

test('A lost text message is mailed only if the person still needs it', async () => {
  const sms = await startSmsProvider();
  const { receivers, settingsWith } = await startMailServer();
  const server = await SpawnedServer.here(undefined, settingsWith(sms.settings));
  afterTest(() => server.discard().finally(sms.stop));
  const village = await found(server, 'village', 2);
  const { coordinator, treasurer } = village.by;
  const { personId } = village.members[0]!;
  for (const contact of [{ phone: phoneOf(0) }, { email }]) await isReachedBy(village, personId, contact);
  const loadReportId = async () => (await coordinator.ask('{ lostPhones { id } }')).lostPhones[0].id;

  await step('a warning about a lost phone was mailed already', async () => {
    await coordinator.does('reportLostPhone', { personId });
    await treasurer.does('confirmLostPhone', { personId, reportId: await loadReportId() });
    await awaitEvents(server, 'MessageSent', 1);
    await sms.report(server, phoneOf(0), 'lost');
    await awaitEvents(server, 'DeliveryReportClosed', 1);
  });

  await step('another member’s warning is outdated', async () => {
    for (const contact of [{ phone: phoneOf(1) }, { email: 'other@example.org' }])
      await isReachedBy(village, village.members[1]!.personId, contact);
    await awaitEvents(server, 'MessageSent', 2);
    await treasurer.does('cancelLostPhone', { personId, reportId: await loadReportId() });
    await sms.report(server, phoneOf(1), 'lost');
    await awaitEvents(server, 'DeliveryReportClosed', 2);
  });

  await server.stop();
  expect(receivers.mails).toMatchObject([{ to: email, text: expect.stringContaining('lost their phone') }]);
  expect(countEvents(server, 'MessageRefused')).toBe(0);
});

test('The doctor says why text messages fail, even if mails replace them all', async () => {
  const sms = await startTwilio();
  const settings = (await startMailServer()).settingsWith(sms.settings);
  const server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().finally(sms.stop));
  sms.refusals.set(phoneOf(0), 21608);
  await orderByPhone(server, 1);
  await sms.report(server, phoneOf(9), 'lost');
  expect(await askDoctor(server, settings, phoneOf(9))).toMatchObject({
    Mail: expect.stringMatching(/^ok/),
    'Text messages': expect.stringMatching(/^warning .*21608.*compliance profile/),
    'Test message': expect.stringMatching(/^failure .*30007/),
  });
});

test('A report that reaches another server than the sender is followed up there', async () => {
  const [sms, database, { receivers, settingsWith }] = await Promise.all([
    startSmsProvider(),
    startStandIn(),
    startMailServer(),
  ]);
  const sharedLog = { JOINTLY_EVENT_STORE_URL: database.url, JOINTLY_MASTER_KEY: randomBytes(32).toString('base64') };
  const settings = { ...settingsWith(sms.settings), ...sharedLog, JOINTLY_CLOCK: 'wall' };
  const sender = await SpawnedServer.here(undefined, settings);
  const other = await SpawnedServer.here(undefined, settings);
  afterTest(async () => {
    for (const server of [sender, other]) await server.discard();
    for (const standIn of [sms, database]) standIn.stop();
  });
  const village = await found(sender, 'village', 1, ['coordinator', 'treasurer']);
  for (const contact of [{ phone: phoneOf(0) }, { email }])
    await isReachedBy(village, village.members[0]!.personId, contact);

  const body = new URLSearchParams({ to: phoneOf(0), then: '/village' });
  await fetch(`${sender.url}/enter`, { method: 'POST', headers: { origin: settings.JOINTLY_PUBLIC_URL }, body });
  await receivers.until(() => sms.texts.length > 0, 'text message');
  await sms.report(other, phoneOf(0), 'lost');
  await receivers.told(email, 'Your code');
  expect(receivers.mails).toHaveLength(1);
});
