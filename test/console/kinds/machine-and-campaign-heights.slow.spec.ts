import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { local, pressInService, slot } from '../../support/scenes/workshop';
import { lookAt } from '../browser/browser';
import { signIn } from '../driver';
import { clutterOf, greatestHeight, heightWithEightRows } from '../driver/clutter';

test('The first pages of a campaign and of a machine stay short with eight members', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 8);
  const { by, members, clusterId } = village;
  const pages = await signIn(server, village, [by.coordinator, ...members.slice(0, 1).map((member) => member.by)]);

  async function expectCalm(path: string): Promise<void> {
    await caughtUp(server);
    for (const page of pages) {
      await page.goto(server.url + path);
      expect(clutterOf(path, await page.content())).toEqual([]);
      await lookAt(page, async (shown) => {
        await shown.setViewportSize({ width: 1280, height: 800 });
        expect(await shown.evaluate(heightWithEightRows)).toBeLessThanOrEqual(greatestHeight);
      });
    }
  }

  const fair = { clusterId, title: 'Fair', purpose: 'To find buyers.', salesRule: 'Ordered there.' };
  const { campaignId } = await by.coordinator.does('openCampaign', fair, 'campaignId');
  const campaign = `/village/campaigns/${campaignId}`;
  const funded = { actionId: campaignId };
  const lines = ['Stands', 'Posters', 'Travel', 'Samples'].map((name) => ({
    name,
    amount: birr(200),
    alone: birr(50),
  }));

  await step('while a campaign raises money', async () => {
    await by.coordinator.doesApproved('proposeCampaignBudget', { campaignId, lines, assetIds: [], evidence });
    await by.coordinator.does('openFunding', { ...funded, target: birr(800), closesAt: local(20, '00:00') });
    for (const { by: member, enterpriseId } of members)
      await member.does('pledge', { ...funded, enterpriseId, amount: birr(100) });
    await expectCalm(campaign);
  });

  await step('while it spends', async () => {
    await by.coordinator.does('closeFunding', funded);
    for (const [index, { name }] of [...lines, ...lines].entries())
      await by.coordinator.does('recordCampaignCost', { campaignId, line: name, amount: birr(50 + index), evidence });
    await expectCalm(campaign);
  });

  await step('after its end', async () => {
    await by.coordinator.does('endCampaign', {
      campaignId,
      enterpriseIds: members.map(({ enterpriseId }) => enterpriseId),
    });
    for (const { by: member, enterpriseId } of members)
      await member.does('reportCampaignSales', { campaignId, enterpriseId, amount: birr(900) });
    await expectCalm(campaign);
  });

  await step('while everybody has booked a machine, and a hand-over is due', async () => {
    const assetId = await pressInService(village);
    for (const [index, { by: member, enterpriseId }] of members.entries()) {
      const time = index < 4 ? slot(6 + index, '10:00', '11:00') : slot(2 + index, '14:00', '15:00');
      await member.does('requestBooking', { assetId, enterpriseId, ...time });
    }
    await moveClock(server, local(6, '09:30'));
    await expectCalm(`/village/equipment/${assetId}`);
  });
});
