import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr, evidence, found, kg, opening } from '../../support/scenes/village';
import { withScript } from '../browser/browser';
import { paper, signIn } from '../driver';

test.each(['with', 'without'])(
  'An offer keeps what was typed when its currency changes, %s scripts',
  async (mode) => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const village = await found(server, 'village', 3);
    const { by, members, supplierId } = village;
    const { purchaseId } = await by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    const enterpriseIds = members.map(({ enterpriseId }) => enterpriseId);
    await by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
    for (const { by: member, enterpriseId } of members)
      await member.does('registerDemand', { purchaseId, enterpriseId, termsVersion: 1, quantity: kg(200) });
    await by.coordinator.does('closeDemand', { purchaseId });
    const tiers = [{ from: '0', unitPrice: birr(6) }];
    const baseline = { basis: 'STANDALONE', source: 'List', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const declared = await by.coordinator.does(
      'declareBaseline',
      { purchaseId, ...baseline, schedule: tiers },
      proposals,
    );
    await by.verifier.does('decide', verdict(declared));
    const offer = { purchaseId, supplierId, tiers, charges: [], expiresAt: '2026-03-01T00:00:00Z', evidence };
    const { offerId } = await by.coordinator.does('recordOffer', offer, 'offerId');
    const [coordinator] = await signIn(server, village, [by.coordinator]);
    await coordinator.goto(`${server.url}/village/purchases/${purchaseId}/correct/${offerId}`);
    const page = mode === 'with' ? await withScript(coordinator) : coordinator;

    await page.getByLabel('Freight (ETB)').fill('40');
    await page.locator('[type=file]').setInputFiles(paper);
    await page.getByRole('button', { name: 'USD' }).click();
    expect(await page.getByLabel('Freight (USD)').inputValue()).toBe('40');
    expect(await page.getByRole('main').innerText()).toContain(paper.name);

    await page.getByLabel('1 USD costs').fill('2');
    await page.getByLabel('Date of the rate').fill('2026-01-02');
    await page.getByLabel('Where the rate is from').fill('National Bank');
    await page.getByLabel('Where the rate is from').press('Enter');
    expect(await page.locator('#done, #why').innerText()).toContain('The correction is saved.');
  },
  120_000,
);
