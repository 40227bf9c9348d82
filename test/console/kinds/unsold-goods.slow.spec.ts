import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { contractCocoa, openCocoa } from '../../support/scenes/cocoa';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { choose, send, signIn } from '../driver';

test('A sale to which nobody delivered is called off after its last day, and members get its costs back', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer', 'verifier', 'approver']);
  const { coordinator, treasurer } = village.by;
  const saleId = await openCocoa(village);
  for (const { by, enterpriseId } of village.members)
    await by.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade: 'ordinary', quantity: kg(100) }] });
  await contractCocoa(village, saleId);
  await coordinator.does('recordSaleCost', { saleId, what: 'Truck', amount: birr(30), borneBy: 'ALL', evidence });
  await moveClock(server, '2026-12-01T08:00:00Z');
  await treasurer.does('shareSaleProceeds', { saleId });
  await caughtUp(server);

  const [page, secondPage] = await signIn(server, village, [coordinator, treasurer]);
  await page.goto(`${server.url}/village/sales/${saleId}`);
  await choose(page, 'Call off the sale');
  await page.locator('form', { hasText: 'Call off this sale' }).locator('[name=reason]').fill('Nobody had a harvest.');
  await send(page, 'Call off this sale');
  await caughtUp(server);
  await secondPage.goto(`${server.url}/village/sales/${saleId}`);
  expect(await secondPage.getByRole('main').innerText()).toMatch(/Presser 0\s+15.00/);
  await send(secondPage, 'Approve');
  await caughtUp(server);

  for (const { by } of village.members) expect((await by.ask('{ myObligations { id } }')).myObligations).toEqual([]);
});
