// What belongs to members, and is on none of their accounts, must survive a closing and a move.
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { buyerPays, cocoaBilled } from '../../support/scenes/cocoa';
import { foundExportCompany } from '../../support/scenes/export-company';
import { birr, found, type Village } from '../../support/scenes/village';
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
});
