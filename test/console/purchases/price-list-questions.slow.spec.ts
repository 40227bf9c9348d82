import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { confirmColumns, send, signIn, updatePreview } from '../driver';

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

  async function storedUnits(): Promise<string[]> {
    const { priceLists } = await village.by.coordinator.ask(
      '{ priceLists(first: 1) { edges { node { articles(first: 9) { edges { node { unit } } } } } } }',
    );
    return priceLists.edges[0].node.articles.edges.map(({ node }: { node: { unit: string } }) => node.unit);
  }

  await step('gives one row another unit than all rows, for this list only', async () => {
    const list = ['Name;Price;VAT', 'Batten;1.10;7%', 'Board;9.00;7%'];
    await bring(...list);
    await page.getByLabel('Unit for all rows').fill('m');
    await confirmColumns(page);
    await page.getByText('Edit row 3').click();
    await page.getByLabel('Unit in row 3').fill('sheet');
    await update();
    await send(page, 'Import price list');
    expect(await storedUnits()).toEqual(['m', 'sheet']);
    await bring(...list);
    expect(await page.getByRole('table', { name: 'Rows as they will be saved' }).innerText()).not.toContain('sheet');
  });

  await step('is asked once for the tax rate, and sees no case for loose goods', async () => {
    await bring('Name;Unit;Price', 'Rice;kg;2.00');
    const rate = page.getByLabel(/Tax rate (?:in % )?for/);
    expect(await rate.count()).toBe(1);
    await rate.fill('7');
    await confirmColumns(page);
    expect(await rate.count()).toBe(1);
    expect(await text()).toMatch(/No fixed case\s+7%/);
    await send(page, 'Import price list');
  });

  await step('imports a list of 200 columns after choosing another price', async () => {
    const more = Array.from({ length: 200 }, (_, at) => at);
    await bring(`Name;VAT;${more.map((at) => `Mill ${at}`).join(';')};Price`, `Batten;7%;${more.join(';')};2.00`);
    await page.getByLabel('Price', { exact: true }).selectOption('E');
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
    await page.getByLabel('Discount', { exact: false }).first().selectOption('Not used');
    await update();
    expect(await page.locator('[name="answer.DISCOUNT"]').count()).toBe(0);
  });

  await step('is told that a name is missing, or stands twice', async () => {
    await bring('Name;Unit;Price;VAT', ';bag;3.00;7%', 'Oats;bag;3.00;7%', 'Oats;bag;4.00;7%');
    expect(await text()).toMatch(/This row has no name in column A[^]*Row 3 has the same name and unit/);
  });
});
