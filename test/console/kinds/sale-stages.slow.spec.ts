import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { buyerPays, contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { evidence, found, kg } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { layoutFaultsOf } from '../browser/faults';
import { send, signIn, type Page } from '../driver';
import { clutterOf, greatestHeight, heightWithEightRows } from '../driver/clutter';

test('The page of a sale with eight members is short in every stage, and its primary button is the next step', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 8);
  const { by, members } = village;
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  const saleId = await openCocoa(village);
  const path = `/village/sales/${saleId}`;
  const goods = { grade: 'ordinary', quantity: kg(100) };
  const delivery = { saleId, ...goods, weighedAt: '2026-01-05T01:00:00Z', evidence };

  async function expectNextStep(page: Page, button: string): Promise<void> {
    await caughtUp(server);
    await page.goto(server.url + path);
    expect(await page.locator('.primary').allTextContents()).toEqual([button]);
    await lookAt(page, async (shown) => {
      await shown.setViewportSize({ width: 1280, height: 800 });
      expect(clutterOf(path, await shown.content())).toEqual([]);
      expect(await shown.evaluate(heightWithEightRows)).toBeLessThanOrEqual(greatestHeight);
      for (const width of [1024, 360]) expect(await layoutFaultsOf(shown, width)).toEqual([]);
    });
  }

  async function deliver(sellers: typeof members): Promise<void> {
    for (const { enterpriseId } of sellers) {
      const recorded = await by.inspector.does('recordSaleDelivery', { ...delivery, enterpriseId }, proposals);
      await by.coordinator.does('decide', verdict(recorded));
    }
  }

  await step('while members promise', async () => {
    for (const { by: member, enterpriseId } of members)
      await member.does('promiseToSell', { saleId, enterpriseId, promised: [goods] });
    await expectNextStep(coordinator, 'Add offer');
  });

  await step('while they deliver, and a first lot is sent and paid', async () => {
    await contractCocoa(village, saleId);
    await deliver(members.slice(0, 4));
    await expectNextStep(coordinator, 'Record delivery');
    await send(coordinator, 'Mark lot as sent', { 'Waybill number': 'W-1' });
    await expectNextStep(treasurer, 'Save result');
    await send(treasurer, 'Save result');
    await send(treasurer, 'Add cost', { 'What for': 'Transport', ETB: '80' });
    await buyerPays(server, village, 1_200);
    await expectNextStep(treasurer, 'Share proceeds');
    await send(treasurer, 'Share proceeds');
    await expectNextStep(coordinator, 'Record delivery');
  });

  await step('while deliveries wait for approval', async () => {
    for (const { enterpriseId } of members.slice(4, 6))
      await by.inspector.does('recordSaleDelivery', { ...delivery, enterpriseId });
    await expectNextStep(coordinator, 'Approve selected');
    await send(coordinator, 'Approve selected');
  });

  await step('while the rest is sold and shared', async () => {
    await deliver(members.slice(6));
    await by.coordinator.does('closeSaleDeliveries', { saleId });
    // The new deliveries bear a part of the cost, which changes the earlier shares.
    await by.treasurer.does('shareSaleProceeds', { saleId });
    await expectNextStep(coordinator, 'Mark lot as sent');
    await send(coordinator, 'Mark lot as sent', { 'Waybill number': 'W-2' });
    await expectNextStep(treasurer, 'Save result');
    await send(treasurer, 'Save result', { Accepted: '390' });
    await buyerPays(server, village, 1_170);
    await expectNextStep(treasurer, 'Share proceeds');
  });
});
