import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found, kg } from '../../support/scenes/village';
import { paper, send, signIn, type Page } from '../driver';

const fileOf = (content: string) => ({ ...paper, buffer: Buffer.from(`%PDF-1.7 ${content}`) });
async function read(page: Page): Promise<string> {
  return (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
}

const fields = {
  Product: 'Cocoa',
  Target: '200',
  Unit: 'kg',
  'Buyer pays': '6',
  'Traders pay': '5',
  'Tax for the buyer': '0',
  'Last day for promises': '2026-01-10',
  'Last day for deliveries': '2026-01-20',
};

test('The pages ask for the reason and both addresses of an export at 0 %, and its invoice prints them', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  await by.coordinator.doesApproved('changeRules', { salesTax: '0.1' });
  const { supplierId } = await by.coordinator.does(
    'registerSupplier',
    { name: 'Importer', isBuyer: true },
    'supplierId',
  );
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  async function open(page: Page, path: string): Promise<string> {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return read(page);
  }

  await open(coordinator, 'sales/new');
  for (const [label, value] of Object.entries(fields))
    await coordinator
      .getByLabel(new RegExp(`^${label}`))
      .first()
      .fill(value);
  await coordinator.getByLabel('Document with the buyer’s').setInputFiles(fileOf('offer'));
  await coordinator.getByRole('button', { name: 'Create sale' }).click();
  expect(await read(coordinator)).toContain('This sale adds no tax.');
  await coordinator.getByLabel('Reason for no tax').fill('Reverse charge');
  await coordinator.getByLabel('Tax for the buyer').fill('19');
  await coordinator.getByRole('button', { name: 'Create sale' }).click();
  expect(await read(coordinator)).toContain('This sale adds tax, but');
  await send(coordinator, 'Create sale', { 'Tax for the buyer': '0' });
  const [saleId] = /sale_\w+/.exec(coordinator.url())!;
  const sale = `sales/${saleId}`;
  for (const { by: delegate, enterpriseId } of members)
    await delegate.does('promiseToSell', {
      saleId,
      enterpriseId,
      promised: [{ grade: 'Standard', quantity: kg(100) }],
    });
  await moveClock(server, '2026-01-11T08:00:00Z');
  expect(await open(treasurer, sale)).toMatch(/Reason for no tax Reverse charge.*Approve/);
  await send(treasurer, 'Approve');

  expect(await open(treasurer, sale)).toMatch(/lack the seller’s address.*lack the buyer’s address/);
  await by.treasurer.does('setSellerDetails', { address: 'Market 1', taxNumber: 'ET-1' });
  await by.treasurer.does('setSaleBuyerDetails', { supplierId, address: 'Quay 10', taxNumber: 'NL-9' });
  expect(await open(coordinator, sale)).not.toContain('will lack');
  await coordinator.getByLabel('Weighing sheet').setInputFiles(fileOf('weights'));
  await send(coordinator, 'Send for approval', { 'Presser 0': '100', 'Presser 1': '100' });
  await open(treasurer, sale);
  await treasurer.getByLabel('Buyer’s receipt').setInputFiles(fileOf('receipt'));
  await send(treasurer, 'Approve and bill the buyer');
  expect(await open(treasurer, 'invoices?print=1')).toMatch(/Market 1.*ET-1.*Quay 10.*NL-9.*1,200\.00.*Reverse charge/);
});
