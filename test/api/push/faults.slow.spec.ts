import { execFile } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { whenHealthIs } from '../../storage/faults/health';
import { eventually } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { isReachedBy, Receivers } from '../messages/receivers';
import { offerDeal, proposeDeal } from './deal';
import { addDevice, listSubscriptions, whenFailing } from './device';
import { PushService } from './push-service';
import { foundTown } from './town';

/** The line of `jointly doctor` about notifications. */
const askDoctor = ({ directory }: SpawnedServer, settings: object): Promise<string> =>
  new Promise((resolve) => {
    const env = { PATH: process.env['PATH'], JOINTLY_DATA_DIR: directory, ...settings };
    execFile(process.execPath, ['dist/apps/cli/src/main.js', 'doctor'], { env }, (_error, out) =>
      resolve(/Notifications +(.*(\n {8}.*)*)/.exec(out)?.[1]?.replace(/\s+/g, ' ') ?? out),
    );
  });

test('What a push service refuses is sent again as it asks, and the operator is told meanwhile', async () => {
  const { server, service, village, devices, at } = await foundTown(3);
  const [inbox, gone, witness] = devices.map((device) => device.inbox);
  const { coordinator } = village.by;
  const member = village.members[0]!.by;

  await step('a subscription that has ended is deleted, and a redirect is not followed', async () => {
    gone!.refusal = { status: 410 };
    inbox!.refusal = { status: 307, headers: { location: witness!.subscription.endpoint } };
    await coordinator.does('sendNotice', { text: 'First' });
    await whenFailing(member);
    expect([service.requestCount, await listSubscriptions(village.members[1]!.by)]).toEqual([3, []]);
    await witness!.next();
  });

  await step('the health report and the doctor name the service, and not the subscription', async () => {
    inbox!.refusal = { status: 429, headers: { 'retry-after': '1800' } };
    await at(5, '11:01');
    await eventually(
      () => whenHealthIs('impaired', server),
      ({ processes }) => processes.some(({ error }) => error?.includes('429')),
    );
    expect(await askDoctor(server, service.settings)).toBe(
      `The newest one failed. The push service ${service.url} answered 429. The notification is tried again later.`,
    );
  });

  await step('nothing is sent before the time that the service has named', async () => {
    inbox!.refusal = undefined;
    await at(5, '11:30');
    await coordinator.does('sendNotice', { text: 'Second' });
    await witness!.next();
    expect(inbox!.received).toEqual([]);
    await at(5, '11:32');
    expect((await inbox!.next()).body).toMatch(/First\n.*Second/);
    await whenHealthIs('ready', server);
    expect(await askDoctor(server, service.settings)).toMatch(/^They work\./);
  });
});

test('A silent push service holds up no request, no mail, no other service and no stop', async () => {
  const receivers = await Receivers.start();
  const other = await PushService.start();
  const silent = await PushService.start();
  afterTest(() => Promise.all([receivers.stop(), other.stop(), silent.stop()]));
  silent.beforeAnswering = () => new Promise(() => {});
  const settings = { ...receivers.settings, JOINTLY_PUSH_SERVICES: `${silent.url}, ${other.url}` };
  const { server, village } = await foundTown(0, settings);
  const { approver } = village.by;
  const stuck = await addDevice(server, silent, approver);
  const served = await addDevice(server, other, approver);
  await isReachedBy(village, (await approver.ask('{ me { person { id } } }')).me.person.id, { email: 'a@example.org' });
  await approver.does('sendTestPush', { sessionId: stuck.sessionId });
  await eventually(async () => silent.requestCount, Boolean);
  await proposeDeal(village);
  await receivers.told('a@example.org', 'Sugar');
  expect((await served.inbox.next()).title).toContain('Sugar');
  expect(await server.stop()).toBe(0);
});

test('A push replaces no message: an invitation also goes by e-mail at once, and by text message the next morning', async () => {
  const receivers = await Receivers.start();
  afterTest(() => receivers.stop());
  const { village, devices, at } = await foundTown(2, receivers.settings);
  await isReachedBy(village, village.members[0]!.personId, { email: 'ama@example.org' });
  await isReachedBy(village, village.members[1]!.personId, { phone: '+251911000001' });
  await at(5, '14:00');
  await offerDeal(village);
  await receivers.told('ama@example.org', 'Sugar from Seed Union');
  for (const { inbox } of devices) expect((await inbox.next()).title).toContain('Sugar');
  expect(receivers.posts.filter(({ text }) => text.includes('Sugar'))).toEqual([]);
  await at(6, '08:00');
  await receivers.told('+251911000001', 'Sugar from Seed Union');
});

test('A test does not make the server send a notification again that is still on its way', async () => {
  const { service, village, devices } = await foundTown(1);
  const { inbox, sessionId } = devices[0]!;
  let answer = () => {};
  service.beforeAnswering = () => new Promise<void>((resolve) => (answer = resolve));
  await village.by.coordinator.does('sendNotice', { text: 'Slow' });
  await eventually(async () => service.requestCount, Boolean);
  service.beforeAnswering = async () => undefined;
  await village.members[0]!.by.does('sendTestPush', { sessionId });
  await inbox.next();
  await setTimeout(3_000);
  answer();
  await village.by.coordinator.does('sendNotice', { text: 'Last' });
  expect([(await inbox.next()).body, (await inbox.next()).body]).toEqual([
    'Almaz writes: Slow\nVillage',
    'Almaz writes: Last\nVillage',
  ]);
});
