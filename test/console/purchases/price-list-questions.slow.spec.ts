import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import {
  answerAsUsual,
  chooseMeaning,
  confirmColumns,
  editRow,
  readSavedRows,
  send,
  signIn,
  updatePreview,
} from '../driver';

test('A coordinator answers the import’s questions about unusual rows of a price list', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const text = () => page.getByRole('main').innerText();
  const update = () => updatePreview(page);

  async function bring(...lines: string[]): Promise<void> {
    await page.goto(`${server.url}/village/rounds/import`);
    await page.locator('textarea[name=text]').fill(lines.join('\n'));
    await page.getByRole('button', { name: 'Preview' }).click();
  }

  async function stored(field: string): Promise<string[]> {
    const { priceLists } = await village.by.coordinator.ask(
      `{ priceLists(first: 1) { edges { node { articles(first: 30) { edges { node { ${field} } } } } } } }`,
    );
    return priceLists.edges[0].node.articles.edges.map(({ node }: { node: Record<string, string> }) => node[field]);
  }

  await step('gives one row another unit than all rows, for this list only', async () => {
    const list = ['Name;Net price;VAT', 'Batten;1.10;7%', 'Board;9.00;7%'];
    await bring(...list);
    await page.getByLabel('Unit for all rows').fill('m');
    await confirmColumns(page);
    await editRow(page, 3);
    await page.getByLabel('Unit in row 3').fill('sheet');
    await update();
    await send(page, 'Import price list');
    expect(await stored('unit')).toEqual(['m', 'sheet']);
    await bring(...list);
    expect(await readSavedRows(page)).not.toContain('sheet');
  });

  await step('stores the limits that the preview shows', async () => {
    await bring('Name;Unit;Net price;VAT;Available', 'Eggs;tray;3.00;7%;10 trays', 'Jam;jar;2.00;7%;yes');
    await confirmColumns(page);
    await send(page, 'Import price list');
    expect(await stored('limit')).toEqual(['10', null]);
  });

  await step('is asked once for the tax rate, and sees no case for loose goods', async () => {
    await bring('Name;Unit;Price', 'Rice;kg;2.00');
    const rate = page.getByLabel(/Tax rate (?:in % )?for/);
    expect(await rate.count()).toBe(1);
    await rate.fill('7');
    await answerAsUsual(page);
    await confirmColumns(page);
    expect(await rate.count()).toBe(1);
    expect(await readSavedRows(page)).toMatch(/No fixed case\s+7%/);
    await send(page, 'Import price list');
  });

  await step('is asked about tax after choosing a column whose heading does not mention it', async () => {
    await bring('Name;Unit;Net price;Members;VAT', 'Jam;jar;2.00;2.10;7%');
    const withoutTax = page.getByLabel('No, they are without tax');
    expect(await withoutTax.isChecked()).toBe(true);
    await chooseMeaning(page, 'D', 'Price');
    await confirmColumns(page);
    expect(await withoutTax.isChecked()).toBe(false);
  });

  const categories = Array.from({ length: 24 }, (_, index) => `Wine u. Co. ${index}`);
  const byCategory = [
    'Name;Category;Unit;Price',
    'Jam;Food;jar;2.00',
    ...categories.map((name) => `Red;${name};bottle;9.00`),
  ];

  await step('gives categories their own tax rates, which the next list gets too', async () => {
    await bring(...byCategory);
    await page.getByLabel('Tax rate in % for rows').fill('7');
    await page.getByText('Other tax rates for some categories').click();
    for (const name of categories) await page.getByLabel(`${name}: tax rate`).fill('19');
    await answerAsUsual(page);
    await confirmColumns(page);
    await send(page, 'Import price list');
    await bring(...byCategory, 'Tea;Food;box;3.00');
    await send(page, 'Import price list');
    expect((await stored('taxRate')).toSorted()).toEqual(['0.07', '0.07', ...categories.map(() => '0.19')]);
  });

  await step('is asked for the rate of a new category', async () => {
    await bring(...byCategory.slice(0, 3), 'Soap;Home;bar;1.00');
    expect(await page.getByRole('button', { name: 'Import price list' }).count()).toBe(0);
    await page.getByLabel('Home: tax rate').fill('21');
    await update();
    await send(page, 'Import price list');
    expect((await stored('taxRate')).toSorted()).toEqual(['0.07', '0.19', '0.21']);
  });

  await step('says that a column of quantities has the contents', async () => {
    await bring('Name;Qty;Unit;Net price;VAT', 'Mint;80;g;2.00;7%');
    await page.locator('[name="answer.UNUSED_FIGURES:B"][value=content]').check();
    await confirmColumns(page);
    await send(page, 'Import price list');
    expect(await stored('unit')).toEqual(['80 g']);
  });

  await step('is asked about a bare content after confirming the columns, but not for the next list', async () => {
    const headings = 'name,units,unit_type,price,VAT';
    await bring(headings, 'Potatoes,5,kg,6.00,7', 'Carrots,2,kg,3.00,7', 'Juice,3,l,7.50,7');
    await answerAsUsual(page);
    await confirmColumns(page);
    expect(await text()).toContain('“units”');
    expect(await page.getByRole('button', { name: 'Import price list' }).count()).toBe(0);
    await page.locator('[name="answer.UNUSED_FIGURES:B"][value=content]').check();
    await update();
    await answerAsUsual(page);
    await update();
    await send(page, 'Import price list');
    expect(await stored('unit')).toEqual(['5 kg', '2 kg', '3 l']);
    await bring(headings, 'Onions,10,kg,9.00,7');
    await send(page, 'Import price list');
    expect(await stored('unit')).toEqual(['10 kg']);
  });

  await step('gets a note on such a column by API', async () => {
    const input = { supplierId: village.supplierId, text: 'Name;Z;Unit;Price;VAT\nKale;5;kg;6.00;7' };
    const { notes } = await village.by.coordinator.does('importPriceListFile', input, 'notes { reason text }');
    expect(notes).toContainEqual({ reason: 'UNUSED_FIGURES:B', text: 'Z' });
    expect(await stored('unit')).toEqual(['kg']);
  });

  await step('gives rates of categories by API, which refuses a misspelt category', async () => {
    const importWith = (section: string) =>
      village.by.coordinator.does('importPriceListFile', {
        supplierId: village.supplierId,
        text: byCategory.slice(0, 3).join('\n'),
        taxRate: '0.2',
        sectionTaxRates: [{ section, taxRate: '0.055' }],
      });
    await importWith('Food');
    expect(await stored('taxRate')).toEqual(['0.055', '0.2']);
    await expect(importWith('Fod')).rejects.toThrow('INVALID_INPUT');
  });

  await step('imports a list of 200 columns after choosing another price', async () => {
    const more = Array.from({ length: 200 }, (_, at) => at);
    await bring(`Name;VAT;${more.map((at) => `Mill ${at}`).join(';')};Price`, `Batten;7%;${more.join(';')};2.00`);
    await chooseMeaning(page, 'E', 'Price');
    await page.getByLabel('No, ignore them all').check();
    await answerAsUsual(page);
    await confirmColumns(page);
    if (await page.getByRole('button', { name: 'Confirm the columns' }).count()) await confirmColumns(page);
    await send(page, 'Import price list');
  });

  await step('sees the whole row beside an open question', async () => {
    await bring('Name;Unit;Pack;Price;VAT;Remark', 'Film;30 m;6;3.00;7%;18.00 for six');
    expect(await text()).toMatch(
      /What are such prices for\?[^]*Unit: 30 m[^]*Remark: 18\.00 for six[^]*Rows that wait/,
    );
  });

  await step('is no longer asked about a column that is not used any more', async () => {
    await bring('Name;Price;VAT;Discount', 'Oats;3.00;7%;5%');
    await page.locator('[name="answer.DISCOUNT"][value=IGNORE]').check();
    await update();
    await chooseMeaning(page, 'D', 'Not used');
    await update();
    expect(await page.locator('[name="answer.DISCOUNT"]').count()).toBe(0);
  });

  await step('is told that a name is missing, or stands twice', async () => {
    await bring('Name;Unit;Net price;VAT', ';bag;3.00;7%', 'Oats;bag;3.00;7%', 'Oats;bag;4.00;7%');
    expect(await text()).toMatch(/This row has no name in column A[^]*Row 3 has the same name and unit/);
  });
});
