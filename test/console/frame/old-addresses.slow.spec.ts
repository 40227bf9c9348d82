import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found, opening } from '../../support/scenes/village';
import { press } from '../../support/scenes/workshop';
import { signIn } from '../driver';

test('A bookmark of the former page "More actions" redirects to the page of its purchase or machine', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { coordinator } = village.by;
  const { me } = await coordinator.ask('{ me { person { id } } }');
  const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  const { assetId } = await coordinator.does('registerAsset', press(village, me.person.id), 'assetId');
  await caughtUp(server);
  const [page] = await signIn(server, village, [coordinator]);
  const follow = async (path: string) => (await page.goto(`${server.url}/village/actions/${path}`))?.status();
  const countForms = (mutation: string) => page.locator(`[name=do][value=${mutation}]`).count();

  expect([await follow(purchaseId), page.url()]).toEqual([200, `${server.url}/village/purchases/${purchaseId}`]);
  expect([await follow(`${purchaseId}/changeTerms`), await countForms('changeTerms')]).toEqual([200, 1]);
  expect(await follow(`${assetId}/nameCustodians`)).toBe(200);
  expect(await page.locator('a[href*="form=nameCustodians"]').count()).toBe(1);
  expect(await follow(`${assetId}/constructor`)).toBe(200);
  expect(await follow('purchase_unknown')).toBe(404);
});
