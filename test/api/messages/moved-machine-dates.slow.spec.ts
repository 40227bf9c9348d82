import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found, kg } from '../../support/scenes/village';
import { local, pressInService, slot, testingRun } from '../../support/scenes/workshop';
import { isReachedBy, Receivers } from './receivers';

test('A member gets one message for each change to a machine’s funding, its joint run or its uses', async () => {
  const phone = '+251911000001';
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });
  const village = await found(server, 'village', 1);
  const { by, enterpriseId, personId } = village.members[0]!;
  const { coordinator } = village.by;
  await isReachedBy(village, personId, { phone });
  const assetId = await pressInService(village);
  const timesTold = (what: string) =>
    receivers.posts.filter(({ to, text }) => to === phone && text.includes(what)).length;

  await step('is told that the deadline of a funding to which it pledged has moved', async () => {
    await coordinator.does('openFunding', { actionId: assetId, target: birr(900), closesAt: local(10, '00:00') });
    await by.does('pledge', { actionId: assetId, enterpriseId, amount: birr(300) });
    await coordinator.does('moveFundingDeadline', { actionId: assetId, closesAt: local(13, '00:00') });
    await moveClock(server, '2026-01-05T11:00:00.000Z');
    await receivers.told(phone, 'is now 12 January');
  });

  await step('is told that the target of that funding was corrected', async () => {
    const corrected = await coordinator.does(
      'correctFundingTarget',
      { actionId: assetId, target: birr(300) },
      proposals,
    );
    await village.by.treasurer.does('decide', verdict(corrected));
    await moveClock(server, '2026-01-05T15:00:00.000Z');
    await receivers.told(phone, 'was corrected');
  });

  await step('is told that its joint run has moved, and until when it can leave', async () => {
    const { runId } = await coordinator.does('scheduleRun', testingRun(assetId), 'runId');
    await by.does('joinRun', { runId, enterpriseId, quantity: kg(30) });
    await coordinator.does('moveRun', { runId, ...slot(16, '09:00', '12:00'), joiningEndsAt: local(15, '09:00') });
    await moveClock(server, '2026-01-06T11:00:00.000Z');
    await receivers.told(phone, 'you can leave it until 15 January');
    expect(timesTold('is now 12 January')).toBe(1);
  });

  await step('is told that a use was entered for it from the logbook', async () => {
    const times = { startsAt: local(6, '08:00'), endsAt: local(6, '10:00') };
    await coordinator.does('recordPastUse', { assetId, enterpriseId, ...times });
    await moveClock(server, '2026-01-07T11:00:00.000Z');
    await receivers.told(phone, 'The logbook shows that you used');
    await moveClock(server, '2026-01-08T11:00:00.000Z');
    expect([timesTold('The logbook shows'), timesTold('on 6 January')]).toEqual([1, 1]);
  });
});
