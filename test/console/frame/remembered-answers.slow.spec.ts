import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { confirmColumns, send, signIn } from '../driver';

test('A price list import reuses earlier answers about tax and prices only if the next list is written the same way', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const canImport = async () => (await page.getByRole('button', { name: 'Import price list' }).count()) > 0;

  async function bring(...lines: string[]): Promise<void> {
    await page.goto(`${server.url}/village/rounds/import`);
    await page.locator('textarea[name=text]').fill(lines.join('\n'));
    await page.getByRole('button', { name: 'Preview' }).click();
  }
  async function importWith(answer: string, ...lines: string[]): Promise<void> {
    await bring(...lines);
    await page.getByLabel(answer).check();
    await confirmColumns(page);
    await send(page, 'Import price list');
  }

  await step('asks again about a note on tax that the person overruled', async () => {
    const list = ['Name;Unit;Price;VAT', 'Milk;jar;1.10;10%'];
    await importWith('No, they are without tax', 'Shipping includes VAT', ...list);
    await bring('All prices include VAT', ...list);
    expect(await canImport()).toBe(false);
  });

  await step('remembers that prices have tax, and asks if the next list lacks the note', async () => {
    const list = ['Name;Price;Unit;VAT', 'Milk;1.10;jar;10%'];
    await importWith('Yes, take the tax off', 'All prices include VAT', ...list);
    await bring('All prices include VAT', ...list);
    expect(await canImport()).toBe(true);
    await bring(...list);
    expect(await canImport()).toBe(false);
  });

  await step('asks again which of two prices counts if they are far apart', async () => {
    const headings = 'Name;Unit;Case;Net unit price;Case price;VAT';
    await importWith('The case price', headings, 'Figs;jar;6;20.00;12.00;10%');
    await bring(headings, 'Figs;jar;6;2.00;120.00;10%');
    expect(await canImport()).toBe(false);
  });

  await step('asks again before it takes a case out of other words', async () => {
    const headings = 'Name;Unit;Case;Net unit price;VAT';
    await importWith('Its first number is', headings, 'Figs;jar;6 in 2 layers;2.00;10%');
    await bring(headings, 'Figs;jar;3-4 kg in 2 layers;2.00;10%');
    expect(await canImport()).toBe(false);
  });
});
