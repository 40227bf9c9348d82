import { whenHealthIs } from '../../storage/faults/health';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, kg, opening } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

test('People get messages about their open tasks, and about a purchase that was called off', async () => {
  let purchaseId: string;
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  const village = await found(server, 'village', 3);
  const [one, other] = village.members;
  await isReachedBy(village, one!.personId, { phone: '+251911000001' });
  await isReachedBy(village, other!.personId, { email: 'other@example.org' });
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });

  await step('are told at the hour of the daily message, by telephone or else by e-mail', async () => {
    const { coordinator } = village.by;
    ({ purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId'));
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    await village.members[2]!.by.does('registerDemand', {
      purchaseId,
      enterpriseId: enterpriseIds[2],
      quantity: kg(100),
      termsVersion: 1,
    });
    expect(receivers.posts).toEqual([]);
    await moveClock(server, '2026-01-06T05:00:00.000Z');
    await receivers.have(2);
    const [post] = receivers.posts;
    const [mail] = receivers.mails;
    expect(post).toMatchObject({
      type: 'tasks.waiting',
      to: '+251911000001',
      parts: { person: 'Delegate of Presser 0' },
    });
    expect(post!.text).toContain('You are invited to the joint purchase "Oilseed for spring".');
    expect(mail).toMatchObject({
      to: 'other@example.org',
      subject: 'Join the purchase “Oilseed for spring” by 20 January, 3:00 – Village',
    });
    expect(mail!.text).toContain(`http://127.0.0.1:4310/village/purchases/${purchaseId}?for=${enterpriseIds[1]}`);
  });

  await step(
    'are told again after a minute if the receiver refuses, and the health report says why meanwhile',
    async () => {
      const { coordinator } = village.by;
      const soon = { ...opening(village, { demandClosesAt: '2026-01-07T00:00:00Z' }), title: 'Sacks' };
      const { purchaseId } = await coordinator.does('openBulkPurchase', soon, 'purchaseId');
      await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [village.members[0]!.enterpriseId] });
      receivers.isDown = true;
      await moveClock(server, '2026-01-06T07:00:00.000Z');
      const { processes } = await whenHealthIs('impaired', server);
      expect(processes.find(({ name }) => name === 'messages')).toMatchObject({
        state: 'retrying',
        error: `A message to ${village.members[0]!.personId} is not delivered yet: The message hook answered with 503.`,
      });
      receivers.isDown = false;
      await moveClock(server, '2026-01-06T07:01:00.000Z');
      await receivers.have(3);
      expect(receivers.posts[1]!.text).toContain('Sacks');
      await whenHealthIs('ready', server);
    },
  );

  await step('are told at once of a purchase that was called off, if they took part', async () => {
    await village.by.coordinator.doesApproved('cancelBulkPurchase', { purchaseId, reason: 'The seed is sold out.' });
    await isReachedBy(village, village.members[2]!.personId, { phone: '+251911000003' });
    await receivers.have(4);
    expect(receivers.posts[2]).toMatchObject({
      to: '+251911000003',
      parts: { tasks: '“Oilseed for spring” is cancelled and will not take place.' },
    });
  });
});
