// A program for release 0.5 replaces whole records, and can't send the fields that were added since.
import { send, signIn, type Page } from '../console/driver';
import { caughtUp } from '../support/harness/caught-up';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { agreed } from '../support/scenes/mill';
import { press } from '../support/scenes/workshop';
import { birr, found } from '../support/scenes/village';

const eggs = 'Code;Name;Unit;Price;VAT;Available\nEGGS;Eggs;tray;3.00;0;10';
const versionsQuery = `query ($id: ID!) {
  supplyAgreement(id: $id) { versions { terms { fee } priceList { articles(first: 1) { nodes { limit } } } } }
}`;
const rulesQuery = 'query ($id: ID!) { sharedAsset(id: $id) { rules { pauseMinutes canBeKeptOvernight } } }';

test('A call of release 0.5 keeps a newer setting, and an emptied field of a page removes it', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer', 'approver']);
  const { coordinator } = village.by;
  const [page] = await signIn(server, village, [coordinator]);
  const { agreementId, priceListId } = await agreed(village, eggs, { fee: '0.1' });

  async function open(path: string): Promise<Page> {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return page;
  }

  async function read(query: string, id: string) {
    await caughtUp(server);
    return coordinator.ask(query, { id });
  }

  const readVersion = async () => (await read(versionsQuery, agreementId)).supplyAgreement.versions[0];

  await step('a supplier’s fee', async () => {
    await agreed(village, eggs);
    expect((await readVersion()).terms.fee).toBe('0.1');
    await open(`rounds/${priceListId}/propose`);
    await send(page, 'Send for approval', { 'Association’s fee': '' });
    expect((await readVersion()).terms.fee).toBeNull();
  });

  await step('an article’s limit', async () => {
    const sizes = { unit: 'tray', unitDecimals: 0, step: '1', caseSize: '1' };
    const article = { code: 'EGGS', name: 'Eggs', ...sizes, taxRate: '0', tiers: [{ from: '0', unitPrice: birr(4) }] };
    await coordinator.does('proposePriceChange', { agreementId, article });
    expect((await readVersion()).priceList.articles.nodes).toEqual([{ limit: '10' }]);
    await send(await open(`rounds/${agreementId}/article?code=EGGS`), 'Send for approval', { 'Limit per round': '' });
    expect((await readVersion()).priceList.articles.nodes).toEqual([{ limit: null }]);
  });

  await step('a machine’s pause and nights', async () => {
    const { me } = await coordinator.ask('{ me { person { id } } }');
    const newerRules = { pauseMinutes: 30, canBeKeptOvernight: true };
    const { assetId } = await coordinator.does('registerAsset', press(village, me.person.id, newerRules), 'assetId');
    const { rules } = press(village, me.person.id);
    await coordinator.does('changeAccessRules', { assetId, rulesVersion: 1, rules });
    expect((await read(rulesQuery, assetId)).sharedAsset.rules).toEqual(newerRules);
    await open(`equipment/${assetId}/settings?form=changeAccessRules`);
    await page.getByLabel('Pause between bookings').fill('');
    await page.locator('form:has([value=changeAccessRules]) button').first().click();
    expect((await read(rulesQuery, assetId)).sharedAsset.rules).toEqual({ ...newerRules, pauseMinutes: 0 });
  });
});
