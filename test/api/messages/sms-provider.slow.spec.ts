import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { signedIn } from '../../support/harness/sign-in';
import { afterTest, step } from '../../support/harness/story';
import { agreed } from '../../support/scenes/mill';
import { demanded } from '../../support/scenes/tender';
import { found } from '../../support/scenes/village';
import { countEvents } from './count-events';
import { phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';
import { startSmsProvider } from './sms-stand-in';

test('An SMS is sent again only if it is certain that the provider did not accept it', async () => {
  const sms = await startSmsProvider();
  const server = await SpawnedServer.here(undefined, { ...sms.settings, JOINTLY_PUBLIC_URL: 'http://127.0.0.1:4310' });
  afterTest(() => server.discard().finally(sms.stop));
  const village = await found(server, 'village', 4);
  const { by, members, clusterId } = village;
  const reached = phoneOf(0);
  const unanswered = phoneOf(1);
  const invalid = phoneOf(2);
  const unpaid = phoneOf(3);
  sms.fates.set(unanswered, 'no answer').set(invalid, 403).set(unpaid, 405);
  const { agreementId } = await agreed(village);
  const countOf = (phone: string): number => sms.texts.filter(({ to }) => to === phone).length;
  const eventsOf = (type: string) => countEvents(server, type);

  // Nothing is sent at night, so each member gets one message in the morning.
  await moveClock(server, '2026-01-05T19:00:00Z');
  for (const [index, { personId }] of members.entries())
    await isReachedBy(village, personId, { phone: phoneOf(index) });
  const round = { agreementId, number: 1, clusterId, closesAt: '2026-01-20T14:00:00Z', pickUp: 'The store' };
  const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
  const lines = [{ article: 'F1', quantity: '4' }];
  for (const { enterpriseId } of members)
    await by.coordinator.does('recordPhoneOrder', { roundId, enterpriseId, lines });
  await moveClock(server, '2026-01-06T05:30:00Z');
  const outcomes = async () => [eventsOf('MessageSent'), eventsOf('MessageRefused'), countOf(unpaid)].join();
  await eventually(outcomes, (counts) => counts === '2,2,1', 30_000);
  expect(sms.texts.find(({ to }) => to === reached)?.message).toContain('Your order by phone');
  expect([eventsOf('DeliveryReportAwaited'), eventsOf('PhoneOrderTold')]).toEqual([1, 0]);

  sms.fates.delete(unpaid);
  await moveClock(server, '2026-01-06T05:50:00Z');
  await eventually(
    async () => eventsOf('DeliveryReportAwaited'),
    (count) => count === 2,
    30_000,
  );
  expect([reached, unanswered, invalid, unpaid].map(countOf)).toEqual([1, 1, 1, 2]);
});

test.each([false, true])('Officers must tell a supplier whose text may be lost (restart: %s)', async (restarts) => {
  const sms = await startSmsProvider();
  const settings = { ...sms.settings, JOINTLY_PUBLIC_URL: 'http://127.0.0.1:4310' };
  let server = await SpawnedServer.here(undefined, settings);
  afterTest(() => server.discard().finally(sms.stop));
  const village = await found(server, 'village', 3);
  const { approver } = village.by;
  let { coordinator } = village.by;
  const unanswered = phoneOf(7);
  const reached = phoneOf(8);
  const lost = phoneOf(9);
  const delayed = phoneOf(6);
  sms.fates.set(unanswered, 'no answer');
  const supplierIds: string[] = [];
  for (const phone of [unanswered, reached, lost, delayed])
    supplierIds.push((await coordinator.does('registerSupplier', { name: phone, phone }, 'supplierId')).supplierId);
  const purchaseId = await demanded(village);
  const invitation = { purchaseId, supplierIds, closesAt: '2026-01-14T15:00:00Z', delivery: 'Our store' };
  await approver.does('decide', verdict(await coordinator.does('inviteSuppliers', invitation, proposals)));
  const move = { purchaseId, closesAt: '2026-01-12T15:00:00Z' };
  await approver.does('decide', verdict(await coordinator.does('moveBidDeadline', move, proposals)));
  const textsAfter = (count: number) =>
    eventually(
      async () => sms.texts.map(({ to }) => to),
      ({ length }) => length >= count,
      30_000,
    );
  await textsAfter(4);
  await eventually(
    async () => countEvents(server, 'NewBidDeadlineTold'),
    (count) => count === 3,
    30_000,
  );

  // The provider reports that the third supplier's message has not arrived.
  const body = new URLSearchParams({ id: `ATXid_${lost}`, status: 'Rejected' });
  await fetch(`${server.url}/sms-reports`, { method: 'POST', body });
  const query = 'query ($id: ID!) { bulkPurchase(id: $id) { tender { invited { isUntold } } } }';
  await eventually(
    () => coordinator.ask(query, { id: purchaseId }),
    ({ bulkPurchase }) => bulkPurchase.tender.invited[2].isUntold,
    30_000,
  );

  // The network keeps the fourth supplier's message for over a day.
  const delay = new URLSearchParams({ id: `ATXid_${delayed}`, status: 'Buffered' });
  await fetch(`${server.url}/sms-reports`, { method: 'POST', body: delay });
  if (restarts) {
    await sms.report(server, reached, 'delivered');
    await eventually(
      async () => countEvents(server, 'DeliveryReportClosed'),
      (count) => count === 2,
      30_000,
    );
    await server.stop();
    server = await SpawnedServer.here(server.directory, settings);
    coordinator = await Client.of(server, 'coordinator@village', 'village');
  }
  await moveClock(server, '2026-01-07T08:00:00Z');
  await eventually(
    () => coordinator.ask(query, { id: purchaseId }),
    ({ bulkPurchase }) => bulkPurchase.tender.invited[3].isUntold,
    30_000,
  );

  // On the day before the deadline, only the supplier who is known to be told is reminded.
  await moveClock(server, '2026-01-11T16:00:00Z');
  expect((await textsAfter(5)).sort()).toEqual([delayed, unanswered, reached, reached, lost]);
  const { invited } = (await coordinator.ask(query, { id: purchaseId })).bulkPurchase.tender;
  expect(invited).toEqual([{ isUntold: true }, { isUntold: false }, { isUntold: true }, { isUntold: true }]);
});

test('What a provider does not deliver goes by mail', async () => {
  const [sms, receivers] = await Promise.all([startSmsProvider(), Receivers.start()]);
  const { JOINTLY_MESSAGE_HOOK_URL: _url, JOINTLY_MESSAGE_HOOK_SECRET: _secret, ...mailSettings } = receivers.settings;
  const origin = mailSettings['JOINTLY_PUBLIC_URL']!;
  const server = await SpawnedServer.here(undefined, { ...sms.settings, ...mailSettings });
  afterTest(() =>
    server
      .discard()
      .finally(sms.stop)
      .finally(() => receivers.stop()),
  );
  // The last three members have no mail that works.
  const fates = [403, 407, 'no answer', 101, 407, 407, 101] as const;
  const village = await found(server, 'village', fates.length);
  const { by, members, clusterId } = village;
  const mailOf = (index: number) => `member${index}@example.org`;
  const mailedWith = (words: string) =>
    receivers.mails
      .filter(({ text }) => text.includes(words))
      .map(({ to }) => to)
      .sort();
  const post = (path: string, form: Record<string, string>, headers = {}) =>
    fetch(server.url + path, { method: 'POST', headers, body: new URLSearchParams(form) });
  const { agreementId } = await agreed(village);
  await moveClock(server, '2026-01-05T19:00:00Z');
  receivers.unknown = mailOf(4);
  for (const [index, { personId }] of members.entries()) {
    sms.fates.set(phoneOf(index), fates[index]!);
    await isReachedBy(village, personId, { phone: phoneOf(index) });
    if (index <= 4) await isReachedBy(village, personId, { email: mailOf(index) });
  }

  await step('News goes by mail without a pause', async () => {
    const round = { agreementId, number: 1, clusterId, closesAt: '2026-01-20T14:00:00Z', pickUp: 'The store' };
    const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
    for (const { enterpriseId } of members)
      await by.coordinator.does('recordPhoneOrder', {
        roundId,
        enterpriseId,
        lines: [{ article: 'F1', quantity: '4' }],
      });
    await moveClock(server, '2026-01-06T05:30:00Z');
    for (const index of [0, 1, 2]) await receivers.told(mailOf(index), 'Your order by phone');
  });

  await step('So does news that is reported as undelivered later', async () => {
    for (const index of [3, 3, 6])
      expect((await post('/sms-reports', { id: `ATXid_${phoneOf(index)}`, status: 'Failed' })).status).toBe(200);
    await receivers.told(mailOf(3), 'Your order by phone');
  });

  await step('The coordinator’s home page names those whom nothing reaches', async () => {
    const open = await signedIn(server, by.coordinator, origin);
    const readNames = async () =>
      (await (await open('/village')).text())
        .match(/(?<=Delegate of Presser )\d/g)
        ?.sort()
        .join();
    // In its first minute, a message may still be on its way.
    expect(await readNames()).toBeUndefined();
    await moveClock(server, '2026-01-06T05:32:00Z');
    await eventually(readNames, (names) => names === '4,5,6', 60_000);
  });

  await step('Notices, codes and messages to suppliers go by mail too, and nothing goes twice', async () => {
    await moveClock(server, '2026-01-06T08:30:00Z');
    await by.coordinator.does('sendNotice', { text: 'Bring bags.' });
    await post('/enter', { to: phoneOf(1), then: '/village' }, { origin });
    const supplier = { name: 'Gojam', phone: phoneOf(0), email: mailOf(9) };
    const supplierIds = [
      (await by.coordinator.does('registerSupplier', supplier, 'supplierId')).supplierId,
      village.supplierId,
    ];
    const purchaseId = await demanded(village);
    const invitation = { purchaseId, supplierIds, closesAt: '2026-01-14T15:00:00Z', delivery: 'Our store' };
    await by.approver.does('decide', verdict(await by.coordinator.does('inviteSuppliers', invitation, proposals)));
    await receivers.told(mailOf(1), 'Bring bags.');
    await receivers.told(mailOf(1), 'Your code');
    await moveClock(server, '2026-01-13T16:00:00Z');
    await receivers.told(mailOf(9), 'bids for');
    expect(mailedWith('It binds you')).toEqual([0, 1, 2, 3].map(mailOf));
    expect(mailedWith('Your code')).toEqual([mailOf(1)]);
  });

  await step('Only the orders of the members who were told have become binding', async () => {
    const countBaskets = async () => countEvents(server, 'BasketSet');
    expect(await eventually(countBaskets, (count) => Number(count) >= 4, 30_000)).toBe(4);
  });
});
