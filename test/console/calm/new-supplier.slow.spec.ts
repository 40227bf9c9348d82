// A supplier is typed where it is first needed.
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { Cafes } from '../../support/scenes/cafes';
import { describeInBrowser, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { answerAsUsual, paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill } from '../records/record-form';
import { read, submit } from '../short-ways/sugar';
import { millPrices } from '../../support/scenes/mill';

async function setUp() {
  const { server, village } = await Cafes.found(await SpawnedServer.here());
  afterTest(() => server.discard());
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  async function listSuppliers(): Promise<string[]> {
    await caughtUp(server);
    const { suppliers } = await village.by.coordinator.ask('{ suppliers(first: 10) { nodes { name } } }');
    return suppliers.nodes.map(({ name }: { name: string }) => name).toSorted();
  }
  return { coordinator, treasurer, listSuppliers, home: `${server.url}/village` };
}

async function fillInPurchase(page: Page, home: string, fields: Record<string, string>): Promise<void> {
  await read(page, `${home}/purchases/new`);
  await fill(page, { Product: 'Sugar', 'Price per unit': '1.05', Unit: 'kg', 'Tax on goods': '7', ...fields });
  await page.getByLabel('Offer or price list').setInputFiles(paper);
}

test('A purchase that is refused and sent again registers its supplier once', async () => {
  const { coordinator, listSuppliers, home } = await setUp();
  await fillInPurchase(coordinator, home, { Supplier: 'North Mill', 'Last day': '2025-12-01' });
  await coordinator.getByRole('button', { name: 'Send for approval' }).click();
  expect(await coordinator.locator('#why').count()).toBe(1);
  await fill(coordinator, { Supplier: ' north  mill', 'Last day': '2026-01-13' });
  await submit(coordinator, 'Send for approval');
  expect(await coordinator.getByRole('main').innerText()).toMatch(/North Mill/i);
  expect(await listSuppliers()).toEqual([expect.stringMatching(/^North Mill$/i), 'Seed Union']);
});

test('A name with a typing mistake makes no supplier without a question', async () => {
  const { coordinator, listSuppliers, home } = await setUp();
  await fillInPurchase(coordinator, home, { Supplier: 'Seed Unoin' });
  await coordinator.getByRole('button', { name: 'Send for approval' }).click();
  expect(await coordinator.getByRole('main').innerText()).toContain('There is “Seed Union” already');
  expect(await listSuppliers()).toEqual(['Seed Union']);
});

describeInBrowser('The first round with a new supplier', () => {
  it('is open after six forms', async () => {
    const { home, ...pages } = await setUp();
    const effort = new Effort();
    const watch = async (name: 'coordinator' | 'treasurer') =>
      effort.watch(name, await openPhoneLike(pages[name] as HttpPage, { viewport: { width: 1280, height: 800 } }));
    const coordinator = await watch('coordinator');
    const treasurer = await watch('treasurer');

    await read(coordinator, `${home}/rounds/import`);
    await fill(coordinator, { Supplier: 'North Mill' });
    await coordinator
      .getByLabel('Excel or CSV')
      .setInputFiles({ name: 'prices.csv', mimeType: 'text/csv', buffer: Buffer.from(millPrices) });
    await coordinator.getByRole('button', { name: 'Preview' }).click();
    await coordinator.locator('#questions').waitFor();
    await answerAsUsual(coordinator);
    await coordinator.locator('.pinned button').click();
    await coordinator.getByRole('button', { name: 'Import price list' }).click();
    await coordinator.getByRole('link', { name: 'Propose these prices' }).click();
    await fill(coordinator, { 'Yearly limit': '900', 'Freight for one': '0' });
    const button = (await coordinator.getByRole('button', { name: 'Send for approval' }).boundingBox())!;
    expect(button.y + button.height).toBeLessThanOrEqual(800);
    await submit(coordinator, 'Send for approval');
    await coordinator.waitForURL(/agreement_/);
    await read(treasurer, coordinator.url());
    await submit(treasurer, 'Approve');
    await read(coordinator, coordinator.url());
    await coordinator.getByRole('link', { name: 'Open a round' }).click();
    await fill(coordinator, { 'Pick-up': 'The hall' });
    await submit(coordinator, 'Open NORTH');

    expect(coordinator.url()).toContain('/rounds/round_');
    expect(effort.count().forms).toBeLessThanOrEqual(6);
  });
});
