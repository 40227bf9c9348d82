import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { foundCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { local } from '../../support/scenes/workshop';
import { isReachedBy, Receivers } from './receivers';

test('A member who sells and holds shares gets one message for each change to a meeting or a joint sale', async () => {
  const phone = '+251911000001';
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });
  const village = await found(server, 'village', 3);
  const {
    clusterId,
    supplierId: buyerId,
    members: [member],
  } = village;
  const { coordinator, approver, verifier } = village.by;
  await isReachedBy(village, member?.personId ?? '', { phone });

  await step('is told that a meeting has moved', async () => {
    const proposal = { clusterId, title: 'REOP plc', rules: statutes(), registrationDueAt: '2027-01-01T00:00:00Z' };
    const { consortiumId } = await coordinator.does('proposeConsortium', proposal, 'consortiumId');
    await foundCompany(village, consortiumId);
    const on = (day: string) => ({ startsAt: `${day}T08:00:00Z`, endsAt: `${day}T10:00:00Z` });
    const meeting = { consortiumId, title: 'Assembly', agenda: [{ subject: 'RESOLUTION', text: 'Open on Sundays?' }] };
    const { meetingId } = await coordinator.does('callMeeting', { ...meeting, ...on('2026-02-02') }, 'meetingId');
    await coordinator.does('moveMeeting', { meetingId, ...on('2026-02-09') });
    await moveClock(server, '2026-01-05T11:00:00.000Z');
    await receivers.told(phone, 'has changed');
  });

  await step('is told that the last day for deliveries has moved', async () => {
    const terms = { target: kg(100), grades: ['export'], priceAlone: 'Two traders' };
    const item = { name: 'Beans', unit: 'kg', unitDecimals: 0 };
    const { saleId } = await coordinator.does('openJointSale', { clusterId, title: 'Cocoa', item, terms }, 'saleId');
    await member?.by.does('promiseToSell', {
      saleId,
      enterpriseId: member.enterpriseId,
      promised: [{ grade: 'export', quantity: kg(40) }],
    });
    const priced = { saleId, prices: [{ grade: 'export', unitPrice: birr(3) }], evidence };
    await verifier.does('noteGatePrices', { ...priced, notedAt: local(4, '00:00') });
    await coordinator.does('recordSaleOffer', {
      ...priced,
      buyerId,
      deliveryDueAt: local(20, '00:00'),
      expiresAt: local(10, '00:00'),
    });
    await approver.does(
      'decide',
      verdict(await coordinator.does('proposeSaleContract', { saleId, buyerId, reason: 'It pays most.' }, proposals)),
    );
    await moveClock(server, '2026-01-06T11:00:00.000Z');
    await receivers.told(phone, 'has a buyer');
    await approver.does(
      'decide',
      verdict(await coordinator.does('moveSaleDate', { saleId, deliveryDueAt: local(25, '00:00') }, proposals)),
    );
    await moveClock(server, '2026-01-07T11:00:00.000Z');
    await receivers.told(phone, 'is now 24 January');
    expect(receivers.posts.filter(({ to, text }) => to === phone && text.includes('has changed'))).toHaveLength(1);

    const weighed = { saleId, grade: 'export', quantity: kg(40), weighedAt: local(6, '09:00'), evidence };
    const weigh = async (more: object) =>
      approver.does(
        'decide',
        verdict(await coordinator.does('recordSaleDelivery', { ...weighed, ...more }, proposals)),
      );
    await weigh({ enterpriseId: member?.enterpriseId });
    const deliveries = 'query ($id: ID!) { jointSale(id: $id) { part { deliveries { id } } } }';
    const { jointSale } = (await member?.by.ask(deliveries, { id: saleId })) ?? {};
    await weigh({ enterpriseId: village.members[1]?.enterpriseId, corrects: jointSale.part.deliveries[0].id });
    await moveClock(server, '2026-01-08T11:00:00.000Z');
    await receivers.told(phone, 'no longer counts as yours');
  });

  await step('is told that the title of a meeting, which names its place, was edited', async () => {
    const { consortia } = await coordinator.ask(
      '{ consortia(first: 1) { nodes { id meetings(first: 1) { nodes { id } } } } }',
    );
    const [{ id, meetings }] = consortia.nodes;
    await coordinator.does('correctEntry', { id, partId: meetings.nodes[0].id, name: 'Assembly in the hall' });
    await moveClock(server, '2026-01-09T11:00:00.000Z');
    await receivers.told(phone, 'Assembly in the hall');
  });

  await step('is told that a question on the agenda was edited', async () => {
    const { consortia } = await coordinator.ask(
      '{ consortia(first: 1) { nodes { id meetings(first: 1) { nodes { id items { id } } } } } }',
    );
    const [{ id, meetings }] = consortia.nodes;
    const [{ id: partId, items }] = meetings.nodes;
    await coordinator.does('correctEntry', { id, partId, itemId: items[0].id, question: 'Open on Saturdays?' });
    await moveClock(server, '2026-01-10T11:00:00.000Z');
    await receivers.told(phone, 'A question for');
    expect(receivers.posts.filter(({ to, text }) => to === phone && text.includes('A question for'))).toHaveLength(1);
  });

  await step('is told that the agenda was changed, and that its proxy has ended', async () => {
    const { consortia } = await coordinator.ask(
      '{ consortia(first: 1) { nodes { meetings(first: 1) { nodes { id } } } } }',
    );
    const meetingId = consortia.nodes[0].meetings.nodes[0].id;
    const holderId = village.members[1]?.enterpriseId;
    await member?.by.does('giveProxy', { meetingId, enterpriseId: member.enterpriseId, holderId });
    for (const text of ['Paint the hall?', 'Mend the roof?'])
      await coordinator.does('addAgendaItems', { meetingId, agenda: [{ subject: 'RESOLUTION', text }] });
    await moveClock(server, '2026-01-11T11:00:00.000Z');
    await receivers.told(phone, 'your proxy has ended');
    expect(receivers.posts.filter(({ to, text }) => to === phone && text.includes('was changed'))).toHaveLength(1);
  });
});
