import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

test('A participant gets one message when the terms of a purchase or a campaign are edited', async () => {
  const phone = '+251911000001';
  const receivers = await Receivers.start();
  const server = await SpawnedServer.here(undefined, receivers.settings);
  afterTest(async () => {
    await server.discard();
    await receivers.stop();
  });
  const village = await found(server, 'village', 2);
  const {
    clusterId,
    members: [member],
  } = village;
  const { coordinator } = village.by;
  const purchaseId = await cheeseDelivered(server, village);
  await isReachedBy(village, member?.personId ?? '', { phone });

  await step('is told that the required quality of a purchase was edited', async () => {
    // Members are committed, so a second person approves the edit.
    const edit = await coordinator.does(
      'correctEntry',
      { id: purchaseId, specification: 'Aged for six months' },
      proposals,
    );
    await village.by.treasurer.does('decide', verdict(edit));
    await moveClock(server, '2026-02-12T11:00:00.000Z');
    await receivers.told(phone, 'required quality');
  });

  await step('is told that the rule for sales of a campaign was edited', async () => {
    const opening = { clusterId, title: 'Fair', purpose: 'Find buyers', salesRule: 'Orders at the fair' };
    const { campaignId } = await coordinator.does('openCampaign', opening, 'campaignId');
    const budget = { campaignId, lines: [{ name: 'Stands', amount: birr(900) }], assetIds: [], evidence };
    await village.by.approver.does(
      'decide',
      verdict(await coordinator.does('proposeCampaignBudget', budget, proposals)),
    );
    await coordinator.does('openFunding', {
      actionId: campaignId,
      target: birr(900),
      closesAt: '2026-06-01T00:00:00Z',
    });
    await member?.by.does('pledge', { actionId: campaignId, enterpriseId: member.enterpriseId, amount: birr(450) });
    await coordinator.does('correctEntry', { id: campaignId, salesRule: 'Orders within a month' });
    await moveClock(server, '2026-02-13T11:00:00.000Z');
    await receivers.told(phone, 'which sales count');
    expect(receivers.posts.filter(({ to, text }) => to === phone && text.includes('required quality'))).toHaveLength(1);
  });

  await step('is told the deal of a fair, its correction, and its day and place', async () => {
    const fair = { place: 'Town hall', heldAt: '2026-04-12', closesAt: '2026-03-01', minimumMembers: 4 };
    const budget = { lines: [{ name: 'Stand', amount: birr(900), alone: birr(400) }], evidence };
    const opened = await coordinator.does('openFair', { title: 'Expo', ...fair, ...budget }, `campaignId ${proposals}`);
    const { campaignId } = opened;
    await village.by.treasurer.does('decide', verdict(opened));
    await caughtUp(server);
    await moveClock(server, '2026-02-14T05:00:00.000Z');
    await receivers.told(phone, 'Expo, Town hall');
    await member?.by.does('pledge', { actionId: campaignId, enterpriseId: member.enterpriseId, amount: birr(225) });
    await coordinator.doesApproved('proposeCampaignBudget', {
      campaignId,
      ...budget,
      assetIds: [],
      fair: { ...fair, minimumMembers: 2 },
    });
    await caughtUp(server);
    await moveClock(server, '2026-02-15T11:00:00.000Z');
    await receivers.told(phone, 'has changed');
    const texts = receivers.posts.map(({ text }) => text).filter((text) => text.includes('Expo'));
    expect(texts.join()).not.toMatch(/called off|cancelled/);

    for (const { by, enterpriseId } of village.members)
      await by.does('pledge', { actionId: campaignId, enterpriseId, amount: birr(450) });
    await coordinator.does('closeFunding', { actionId: campaignId });
    await caughtUp(server);
    await moveClock(server, '2026-02-17T11:00:00.000Z');
    await receivers.told(phone, 'The fair is on 12 April (Town hall).');
  });
});
