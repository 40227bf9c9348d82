import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { confirmColumns, readSavedRows, send, signIn, updatePreview } from '../driver';

test('A price list import asks whether prices are per case or per unit, and applies the answer to the next list too', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const text = () => page.getByRole('main').innerText();
  const canImport = async () => (await page.getByRole('button', { name: 'Import price list' }).count()) > 0;

  async function bring(...rows: string[]): Promise<void> {
    await page.goto(`${server.url}/village/rounds/import`);
    await page.locator('textarea[name=text]').fill(['Code;Name;Unit;Case;Price;VAT', ...rows].join('\n'));
    await page.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(page);
  }

  await step('asks with a row as the example, and stores the answers', async () => {
    await bring('1;Honey;jar;6;33.00;10', '2;Oats;25 kg;;2.20;10');
    expect(await text()).toContain('Row 2: “Honey” has the price 33.00. What are such prices for?');
    expect([await canImport(), await flawsOf(page)]).toEqual([false, []]);
    await page.getByLabel('The whole case: 6 × jar').check();
    await page.getByLabel('One kilogram').first().check();
    await page.getByLabel('Yes, take the tax off').check();
    await updatePreview(page);
    await page.getByLabel('0.1 kg or').check();
    await updatePreview(page);
    expect(await readSavedRows(page)).toMatch(/jar\s+5.00\s+6 × jar\s+30.00\s+10%/);
    expect(await readSavedRows(page)).toMatch(/2.00\s+25 × kg\s+50.00/);
    await send(page, 'Import price list');
    expect(await text()).toMatch(/Honey[^]*5.00[^]*Oats[^]*2.00/);
  });

  await step('reads the next list by the same answers, and asks about a number with another name', async () => {
    await bring('1;Forest honey;jar;6;39.60;10', '2;Oats;25 kg;;2.20;10');
    expect(await text()).toContain('Number 1 was “Honey” in the last list, and is now “Forest honey”.');
    expect(await text()).toMatch(/6.00\s+6 × jar/);
    await page.getByLabel('It is the same article').check();
    await updatePreview(page);
    await send(page, 'Import price list');
    const { knownArticles } = await village.by.coordinator.ask(
      `{ knownArticles(supplierId: "${village.supplierId}") { code name } }`,
    );
    expect(knownArticles[0]).toEqual({ code: 'Honey jar', name: 'Forest honey' });
  });
});
