import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { pressInService } from '../../support/scenes/workshop';
import { signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let page: Page;

async function readHistory(type: string): Promise<string> {
  await page.goto(`${server.url}/village/audit/history?type=${type}`);
  return (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
}

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 1);
  const { coordinator, treasurer, cashier } = village.by;
  const cost = { assetId: await pressInService(village), amount: birr(2500), category: 'ENERGY', variable: true };
  const recorded = await treasurer.does('recordAssetCost', { ...cost, evidence }, `costId ${proposals}`);
  await cashier.does('decide', verdict(recorded));
  const voiding = { costId: recorded['costId'], reason: 'Another machine' };
  await cashier.does('decide', verdict(await treasurer.does('voidAssetCost', voiding, proposals)));
  [page] = await signIn(server, village, [coordinator]);
});
afterAll(() => server?.discard());

describe('The history of an approved cost that two people voided', () => {
  it('does not call the cost rejected', async () => {
    const shown = await readHistory('AssetCostRecorded');
    expect(shown).toContain('Entered by treasurer · Approved by cashier');
    expect(shown).not.toContain('Rejected by');
  });

  it('names who asked for the voiding, and who approved it', async () => {
    expect(await readHistory('AssetCostVoided')).toMatch(
      /treasurer voided a running cost of 2,500\.00.*Entered by treasurer · Approved by cashier/,
    );
  });

  it('says which change was approved', async () => {
    expect(await readHistory('ChangeApproved')).toContain('cashier approved the withdrawal of a cost.');
  });
});
