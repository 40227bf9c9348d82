// What belongs to members, and is on none of their accounts, must survive a closing and a move.
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { buyerPays, cocoaBilled, cocoaSent } from '../../support/scenes/cocoa';
import { doesWithApproval, foundExportCompany, type ExportCompany } from '../../support/scenes/export-company';
import { birr, evidence, found, kg, type Village } from '../../support/scenes/village';
import { personOf, press } from '../../support/scenes/workshop';
import { signIn } from '../driver';
import { approveAll, importList, takeLists } from './move';

async function start() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  return server;
}

async function readObstacles(server: SpawnedServer, { by }: Village): Promise<string[]> {
  await caughtUp(server);
  return (await by.coordinator.ask('{ leaving { obstacles } }')).leaving.obstacles;
}

async function readArchive(server: SpawnedServer, { by }: Village) {
  await caughtUp(server);
  return takeLists(server, 'village', 'coordinator@village', by.coordinator);
}

test('The money that a buyer still owes stays the sellers’ in a move', async () => {
  const server = await start();
  const old = await found(server, 'village', 2);
  await cocoaBilled(old);
  await buyerPays(server, old, 100);
  await old.by.coordinator.doesApproved('allowArchive', {});
  expect(await readObstacles(server, old)).toEqual(['CREDIT']);
  const lists = await readArchive(server, old);
  expect(await readObstacles(server, old)).toEqual([]);
  expect(lists['not-imported.csv']).toMatch(/Pay the sellers only once the buyer has paid,.*Cocoa,,,,150.00/);
  expect(lists['not-imported.csv']).not.toContain('action:jointSale');

  const anew = await found(server, 'anew', 0, ['coordinator', 'treasurer']);
  const [page] = await signIn(server, anew, [anew.by.coordinator]);
  expect(await importList(page, `${server.url}/anew/members/import`, lists['members-1.csv']!)).toEqual([]);
  const typeBalances = async (isPreview: boolean) => {
    if (isPreview) return;
    await page.getByLabel('Balances at the end of').fill('2026-01-05');
    await page.locator('[name="opening.BANK"]').fill('100');
  };
  const refusals = await importList(
    page,
    `${server.url}/anew/money/opening`,
    lists['opening-balances.csv']!,
    typeBalances,
  );
  expect(refusals).toEqual([]);
  await approveAll(server, anew);
  const { trialBalance } = await anew.by.coordinator.ask('{ trialBalance { account balance { amount } } }');
  const balances = (trialBalance as { account: string; balance: { amount: string } }[])
    .filter(({ balance }) => Number(balance.amount) !== 0)
    .map(({ account, balance }) => `${account.split('_')[0]} ${balance.amount}`);
  expect(balances.sort()).toEqual(['bank 100.00', 'party:enterprise -300.00', 'party:supplier 200.00']);
});

test('An association can’t close before the buyer’s result, or while it holds money for equipment', async () => {
  const server = await start();
  const village = await found(server, 'village', 2);
  const { coordinator, inspector } = village.by;

  await step('The sellers have no credit yet, and still need an archive once the buyer is billed', async () => {
    const { saleId, lotId } = await cocoaSent(village);
    await coordinator.does('closeSaleDeliveries', { saleId });
    expect(await readObstacles(server, village)).toContain('DELIVERIES');
    await coordinator.does('recordSaleLotResult', { lotId, accepted: kg(100), evidence });
    expect(await readObstacles(server, village)).toEqual(['CREDIT']);
  });

  await step('Contributions prevent the closing until the equipment is bought', async () => {
    const { assetId } = await coordinator.does('registerAsset', press(village, await personOf(inspector)), 'assetId');
    await coordinator.does('openFunding', { actionId: assetId, target: birr(300), closesAt: '2026-06-01T00:00:00Z' });
    const { enterpriseId, by: delegate } = village.members[1]!;
    await delegate.does('pledge', { actionId: assetId, enterpriseId, amount: birr(300) });
    await coordinator.does('closeFunding', { actionId: assetId });
    expect(await readObstacles(server, village)).toContain('CONTRIBUTIONS');
    await coordinator.doesApproved('recordAcquisition', { assetId, price: birr(300), salvage: birr(0), lifeYears: 5 });
    expect(await readObstacles(server, village)).not.toContain('CONTRIBUTIONS');
  });
});

/** The third member sells 100 kg through the company, and the buyer is billed 300. */
async function sellThrough(company: ExportCompany): Promise<void> {
  const { book, chair, keeper, supplierId: buyerId, by } = company;
  const { enterpriseId, by: delegate } = company.members[2]!;
  const goods = { grade: 'A', quantity: kg(100) };
  const terms = { target: kg(100), grades: ['A'], priceAlone: 'Two named traders', advance: '0' };
  const opening = { book, title: 'Oil', item: { name: 'Oil', unit: 'kg', unitDecimals: 0 }, terms };
  const { saleId } = await chair.does('openJointSale', opening, 'saleId');
  await delegate.does('promiseToSell', { saleId, enterpriseId, promised: [goods] });
  const pricedAt = (amount: number) => ({ saleId, prices: [{ grade: 'A', unitPrice: birr(amount) }], evidence });
  await by.treasurer.does('noteGatePrices', { ...pricedAt(2), notedAt: '2026-02-02T00:00:00Z' });
  const dates = { expiresAt: '2026-03-01T00:00:00Z', deliveryDueAt: '2026-04-01T00:00:00Z' };
  await chair.does('recordSaleOffer', { ...pricedAt(3), buyerId, ...dates });
  await doesWithApproval(company, chair, 'proposeSaleContract', { saleId, buyerId, reason: 'It pays most.' });
  const slip = { saleId, enterpriseId, ...goods, weighedAt: '2026-02-02T10:00:00Z', evidence };
  await doesWithApproval(company, chair, 'recordSaleDelivery', slip);
  const query = `{ jointSale(id: "${saleId}") { parts(first: 5) { nodes { deliveries { deliveryId: id } } } } }`;
  const { deliveries } = (await chair.ask(query)).jointSale.parts.nodes[0];
  const { lotId } = await chair.does('sendSaleLot', { saleId, reference: 'Lot 1', deliveries }, 'lotId');
  await doesWithApproval(company, keeper, 'recordSaleLotResult', { lotId, accepted: kg(100), evidence });
  await chair.does('closeSaleDeliveries', { saleId });
}

test('Members keep their shares and contributions', async () => {
  const server = await start();
  const company = await foundExportCompany(server);
  const { coordinator } = company.by;

  await step('An archive lists a consortium’s shareholders', async () => {
    await coordinator.doesApproved('allowArchive', {});
    const rows = (await readArchive(server, company))['consortium-1-shareholders.csv']!.trim().split('\r\n');
    expect(rows).toHaveLength(9);
    expect(rows[1]).toMatch(/^Export plc,Presser 0,M-\d+,1,1000.00,2026-01-05$/);
  });

  await step('Contributions to a fair prevent the closing until the fair is called off', async () => {
    const fair = { clusterId: company.clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
    const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
    const funding = { actionId: campaignId, target: birr(300), closesAt: '2026-06-01T00:00:00Z' };
    await coordinator.does('openFunding', funding);
    const { enterpriseId, by: delegate } = company.members[2]!;
    await delegate.does('pledge', { actionId: campaignId, enterpriseId, amount: birr(300) });
    expect(await readObstacles(server, company)).toEqual([]);
    await coordinator.does('closeFunding', { actionId: campaignId });
    expect(await readObstacles(server, company)).toEqual(['CONTRIBUTIONS']);
    await coordinator.doesApproved('endCampaign', { campaignId, reason: 'We close.' });
    expect(await readObstacles(server, company)).toEqual([]);
  });

  await step('The consortium’s own list credits a member whose buyer has not paid', async () => {
    await sellThrough(company);
    const lists = await readArchive(server, company);
    expect(lists['consortium-1-opening-balances.csv']).toMatch(/Presser 2,[^\n]*,,300.00/);
    expect(lists['opening-balances.csv'] ?? '').not.toContain('300.00');
  });
});
