import { utils, write } from '@e965/xlsx';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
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

/** A workbook with old prices in its first sheet, and a hidden last row in its second. */
function offer(...lines: string[]) {
  const book = utils.book_new();
  const toSheet = (lines: string[]) => utils.aoa_to_sheet(lines.map((line) => line.split(';')));
  const sheet = { ...toSheet(lines), '!rows': lines.map((_, index) => ({ hidden: index === lines.length - 1 })) };
  utils.book_append_sheet(book, toSheet(['Name;Unit;Price excl. VAT;VAT', 'Stale oats;jar;1.00;7%']), 'Last year');
  utils.book_append_sheet(book, sheet, 'Offer');
  const buffer = write(book, { bookType: 'xlsx', type: 'buffer' }) as Buffer;
  return { name: 'offer.xlsx', mimeType: 'application/octet-stream', buffer };
}

test('A person chooses the sheet and the heading row of an imported workbook, and the choice is remembered', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const [page, books] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  const text = () => page.getByRole('main').innerText();
  const saved = (on = page) => readSavedRows(on);
  const update = (on = page) => updatePreview(on);
  const table = ['Product catalogue;;Price list', 'Kitu;Kipimo;Bei', 'Millet;jar;2.00', 'Sorghum;jar;3.00'];

  async function bringFile(file: ReturnType<typeof offer>): Promise<void> {
    await page.goto(`${server.url}/village/rounds/import`);
    await page.locator('input[type=file]').first().setInputFiles(file);
    await page.getByRole('button', { name: 'Preview' }).click();
  }

  const bring = (...lines: string[]) => bringFile(offer(...lines));

  function bringSheets(sheets: Record<string, string[]>): Promise<void> {
    const book = utils.book_new();
    for (const [name, lines] of Object.entries(sheets))
      utils.book_append_sheet(book, utils.aoa_to_sheet(lines.map((line) => line.split(';'))), name);
    return bringFile({ ...offer(), buffer: write(book, { bookType: 'xlsx', type: 'buffer' }) as Buffer });
  }

  await step('chooses a sheet and its heading row, and takes its hidden row', async () => {
    await bring(...table);
    await confirmColumns(page);
    await page.getByLabel('Sheet', { exact: true }).selectOption('Offer');
    await update();
    expect(await text()).toContain('The sheet “Last year” was not read.');
    await page.getByLabel('Row with the headings').selectOption('2: Kitu · Kipimo · Bei');
    await update();
    expect(await flawsOf(page)).toEqual([]);
    await chooseMeaning(page, 'A', 'Name');
    await chooseMeaning(page, 'C', 'Price');
    await page.locator('[name="answer.ALL:tax"]').fill('7');
    await page.getByLabel('Yes, read hidden rows too').check();
    await confirmColumns(page);
    await page.locator('[name="answer.UNUSED_NAMES:B"][value=unit]').check();
    await answerAsUsual(page);
    await updatePreview(page);
    expect(await saved()).toMatch(/Millet[^]*Sorghum/);
    await send(page, 'Import price list');
    expect(await text()).toMatch(/Millet[^]*Sorghum/);
    expect(await text()).not.toContain('Stale oats');
  });

  await step('finds both again in the next list, whose hidden row stays out', async () => {
    await bring('From May', ...table);
    expect(await text()).toMatch(/Row 5 of the sheet “Offer” is hidden[^]*Sheet “Offer”/);
    expect(await saved()).toContain('Millet');
    expect(await saved()).not.toMatch(/Sorghum|Stale/);
    await page.getByLabel('No, leave out hidden rows').check();
    await update();
    await send(page, 'Import price list');
  });

  await step('keeps the tax rate and the price column in another sheet', async () => {
    await bringSheets({
      Grain: ['Name;Unit;Price;Jumla', 'Teff;jar;9.00;4.00'],
      Pulses: ['Name;Jumla;Unit;Price', 'Lentils;5.00;jar;8.00'],
    });
    await chooseMeaning(page, 'D', 'Price');
    await page.locator('[name="answer.ALL:tax"]').fill('19');
    await update();
    await page.getByLabel('Sheet', { exact: true }).selectOption('Pulses');
    await update();
    await answerAsUsual(page);
    await updatePreview(page);
    expect(await saved()).toMatch(/Lentils[^]*5\.00[^]*19%/);
    expect(await text()).toContain('Check the columns');
  });

  await step('is asked again whether prices include tax when the heading row or the sheet changes', async () => {
    const answer = (includesTax: string) => page.locator(`[name="answer.TAX_INCLUDED:NO"][value=${includesTax}]`);
    await bringSheets({
      Jam: ['Name;Unit;Price;VAT', 'Fig;jar;2.20;10%', 'Article;Unit;Price;VAT', 'Plum;jar;3.30;10%'],
      Honey: ['VAT;Name;Unit;Price excl. VAT', '10%;Acacia;jar;7.70'],
    });
    await answer('YES').check();
    await update();
    await page.getByLabel('Row with the headings').selectOption('3');
    await update();
    expect(await text()).toContain('Open questions');
    await answer('YES').check();
    await update();
    expect(await saved()).toMatch(/Plum[^]*3\.00/);
    await page.getByLabel('Sheet', { exact: true }).selectOption('Honey');
    await update();
    expect(await text()).toContain('Open questions');
    await answer('NO').check();
    await confirmColumns(page);
    await send(page, 'Import price list');
    expect(await text()).toMatch(/Acacia[^]*7\.70/);
  });

  await step('keeps the tax rate of one row when the heading row changes', async () => {
    await bringSheets({ Drinks: ['Item;Unit;Net price', 'Juice;bottle;2.00', 'Wine;bottle;9.00'] });
    await page.locator('[name="answer.ALL:tax"]').fill('5');
    await update();
    await editRow(page, 3);
    await page.locator('[name="answer.ROW:tax:3"]').fill('23');
    await update();
    await page.getByLabel('Row with the headings').selectOption('1');
    await update();
    expect(await saved()).toContain('23%');
    await confirmColumns(page);
    await send(page, 'Import price list');
  });

  await step('is reminded of that rate in the next list, and has to confirm it', async () => {
    await bringSheets({ Drinks: ['Item;Unit;Net price', 'Wine;bottle;9.50', 'Juice;bottle;2.10'] });
    expect(await text()).toContain('In the last list, you gave 1 row a value of its own');
    expect(await page.getByRole('button', { name: 'Import price list' }).count()).toBe(0);
    await confirmColumns(page);
    await send(page, 'Import price list');
    await bringSheets({ Drinks: ['Item;Unit;Net price', 'Wine;bottle;9.60'] });
    expect(await text()).not.toContain('In the last list');
    await send(page, 'Import price list');
  });

  await step('keeps a column that is chosen together with the heading row, also over a wrong row', async () => {
    await bringSheets({ Nuts: ['Offer;of;this;May', 'Product;Unit;Price;Jumla', 'Cashews;bag;9.00;4.00'] });
    await chooseMeaning(page, 'D', 'Price');
    for (const row of ['2', '1', '2']) {
      await page.getByLabel('Row with the headings').selectOption(row);
      await update();
    }
    expect(await page.getByLabel('D: Jumla').inputValue()).toBe('price');
  });

  await step('says once that a text of the bank means a balance', async () => {
    const paste = async (day: number) => {
      await books.goto(`${server.url}/village/money/bank`);
      const lines = ['Date;Text;Amount', `2025-12-${day};Jääk;90.00`, `2025-12-${day};Presser 0;5.00`];
      await books.locator('textarea[name=text]').fill(lines.join('\n'));
      await books.getByRole('button', { name: 'Preview' }).click();
    };
    await paste(15);
    await confirmColumns(books);
    await editRow(books, 2);
    await books.getByLabel('Leave out row 2').check();
    await update(books);
    await books.getByLabel('Yes, leave out all such rows').check();
    await update(books);
    await books.getByLabel('Another member').first().fill('Presser 0');
    await books.getByRole('button', { name: /^Enter/ }).click();
    await paste(16);
    expect(await saved(books)).toContain('Presser 0');
    expect(await saved(books)).not.toContain('Jääk');
  });
});
