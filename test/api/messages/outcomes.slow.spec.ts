import { moveClock } from '../../support/harness/client';
import { contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, found, kg, type Village } from '../../support/scenes/village';
import { personOf, press, pressInService, slot } from '../../support/scenes/workshop';
import { isReachedBy, Receivers } from './receivers';

test('Participants get a message about the outcome of a joint sale, a waitlist, a funding and a vote', async () => {
  const phone = '+251911000001';
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  const village = await found(server, 'village', 4);
  await isReachedBy(village, village.members[0]!.personId, { phone });
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });

  await step('are told that a joint sale goes ahead', async () => {
    const saleId = await openCocoa(village);
    const [{ by, enterpriseId }] = village.members as [Village['members'][number]];
    await by.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade: 'fermented', quantity: kg(500) }] });
    await contractCocoa(village, saleId);
    await moveClock(server, '2026-01-05T09:10:00.000Z');
    await receivers.told(phone, '"Cocoa" has a buyer. Deliver what you promised by');
  });

  await step(
    'are told that a slot for which they waited is theirs, and that a breakdown has cancelled it',
    async () => {
      const assetId = await pressInService(village);
      const [waiting, first] = village.members;
      const book = ({ by, enterpriseId }: Village['members'][number], orWait: boolean) =>
        by.does('requestBooking', { assetId, enterpriseId, orWait, ...slot(7, '10:00', '11:00') }, 'bookingId');
      const { bookingId } = await book(first!, false);
      await book(waiting!, true);
      await moveClock(server, '2026-01-05T11:00:00.000Z');
      await first!.by.does('releaseBooking', { bookingId });
      await receivers.told(
        phone,
        '"Filter press" is held for you. Confirm the booking to keep it. Please answer by 5 January',
      );
      await village.by.inspector.does('reportDowntime', {
        assetId,
        cause: 'BREAKDOWN',
        expectedEndAt: '2026-01-08T08:00:00Z',
      });
      await moveClock(server, '2026-01-05T13:00:00.000Z');
      await receivers.told(phone, '"Filter press" on 7 January');
    },
  );

  await step('are told that too little money was raised for the equipment', async () => {
    const { coordinator, inspector } = village.by;
    const title = 'Second press';
    const asset = { ...press(village, await personOf(inspector)), title };
    const { assetId: actionId } = await coordinator.does('registerAsset', asset, 'assetId');
    await coordinator.does('openFunding', { actionId, target: birr(900), closesAt: '2026-01-06T08:00:00Z' });
    const [{ by, enterpriseId }] = village.members as [Village['members'][number]];
    await by.does('pledge', { actionId, enterpriseId, amount: birr(300) });
    await moveClock(server, '2026-01-06T08:10:00.000Z');
    await receivers.told(phone, '"Second press" does not go ahead');
  });

  await step('are told that they are invited to a meeting, and that its vote passed', async () => {
    const company = { clusterId: village.clusterId, title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z' };
    const rules = { rulePackId: 'ethiopia_plc', rules: statutes() };
    const { consortiumId } = await village.by.coordinator.does(
      'proposeConsortium',
      { ...company, ...rules },
      'consortiumId',
    );
    await foundCompany(village, consortiumId);
    await paysShares(village, birr(20_000));
    await registerCompany(village, consortiumId);
    const agenda = [{ subject: 'ELECT', personId: village.members[0]!.personId, office: 'CHAIR' }];
    const when = { startsAt: '2026-02-02T08:00:00Z', endsAt: '2026-02-02T10:00:00Z' };
    const called = { title: 'Spring meeting', startsAt: '2026-03-02T08:00:00Z', endsAt: '2026-03-02T10:00:00Z' };
    await village.by.coordinator.does('callMeeting', { consortiumId, agenda, ...called });
    await moveClock(server, '2026-01-07T06:00:00.000Z');
    await receivers.told(phone, 'You are invited to "Spring meeting" on 2 March');
    await decide(server, village, { consortiumId, agenda, ...when });
    await receivers.told(phone, 'The vote at "General meeting" passed');
  });
});
