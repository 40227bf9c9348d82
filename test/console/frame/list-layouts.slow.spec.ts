import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { chooseMeaning, confirmColumns, paper, readSavedRows, send, signIn, updatePreview } from '../driver';
import { submission } from '../driver/form';
import type { HttpPage } from '../driver/http-page';

test('A person confirms the columns of an imported list once, and previews each kind of row', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  const text = () => page.getByRole('main').innerText();
  const meanings = async () =>
    Promise.all((await page.locator('.file-grid select').all()).map((select) => select.inputValue()));
  const buttons = (name: string | RegExp) => page.getByRole('button', { name }).count();

  async function bring(path: string, ...lines: string[]): Promise<void> {
    await page.goto(`${server.url}/village/${path}`);
    await page.locator('textarea[name=text]').fill(lines.join('\n'));
    await page.getByRole('button', { name: 'Preview' }).click();
  }
  const headings = 'Zone name;Plot name;Phone;Notes;Village';

  await step('asks beside the field which of two columns counts, and the rows wait', async () => {
    await bring('members/import', headings, 'North;Elm Dairy;0911223344;17;', 'South;Gorse Honey;0911223355;;');
    expect(await text()).toMatch(
      /Zone name, Plot name\. Which one counts\?[^]*Rows that wait for your answer\s+2 rows/,
    );
    expect(await text()).not.toMatch(/Rows to correct|Leave out/);
    expect(await flawsOf(page)).toEqual([]);
    await confirmColumns(page);
    expect(await buttons(/^Import/)).toBe(0);
    await page.getByLabel('Business name', { exact: true }).selectOption('B: Plot name (Elm Dairy)');
    await updatePreview(page);
    expect(await meanings()).toEqual(['none', 'enterprise', 'phone', 'none', 'village']);
  });

  await step('imports nothing before the columns are confirmed', async () => {
    expect(await buttons(/^Import/)).toBe(0);
    await page.getByLabel('Signed list').setInputFiles(paper);
    const [form] = (page as HttpPage).root.querySelectorAll('form:has([value=registerEnterprises])');
    const { url, body } = submission(form!, undefined, page.url());
    expect(await (await (page as HttpPage).fetch(url, body)).text()).toContain('Confirm the columns first.');
    await confirmColumns(page);
    await send(page, 'Import 2 members');
  });

  await step('offers the next list with these headings at once, with the grid folded away', async () => {
    await bring('members/import', headings, 'East;Ivy Farm;0911223366;old;');
    expect(await text()).toMatch(/Ivy Farm[^]*How the list is read\s+As last time/);
    expect(await page.locator('.file-grid').isVisible()).toBe(false);
    expect([await buttons('Confirm the columns'), await buttons('Import 1 member')]).toEqual([0, 1]);
  });

  await step('asks again after a change, and frees the column whose field moves to another', async () => {
    await chooseMeaning(page, 'A', 'Village or town');
    await chooseMeaning(page, 'C', 'Not used');
    await updatePreview(page);
    expect(await meanings()).toEqual(['village', 'enterprise', 'none', 'none', 'none']);
    expect([await buttons('Confirm the columns'), await buttons(/^Import/)]).toEqual([1, 0]);
  });

  await step('remembers a layout in which nothing was changed, and asks when an empty column is filled', async () => {
    await bring('members/import', 'Name;Phone;Remark', 'Oak Mill;0911223377;');
    await confirmColumns(page);
    await send(page, 'Import 1 member');
    await bring('members/import', 'Name;Phone;Remark', 'Ash Mill;0911223388;');
    expect(await buttons('Import 1 member')).toBe(1);
    await bring('members/import', 'Name;Phone;Remark', 'Ash Mill;0911223388;left us');
    expect([await buttons('Confirm the columns'), await buttons(/^Import/)]).toEqual([1, 0]);
  });

  await step('takes the few choices that an earlier release remembered, and has all of them confirmed', async () => {
    const { rememberedListChoices: all } = await village.by.coordinator.ask(
      '{ rememberedListChoices(list: "members") { layout } }',
    );
    const columns = [{ column: 'C', meaning: 'village' }];
    await village.by.coordinator.does('rememberListChoices', { list: 'members', ...all[0], columns, answers: [] });
    await bring('members/import', 'Name;Phone;Remark', 'Ash Mill;0911223388;Ambo');
    expect(await buttons(/^Import/)).toBe(0);
    await confirmColumns(page);
    expect(await meanings()).toEqual(['name', 'phone', 'village']);
  });

  await step('takes one value for all rows, remembers it, and forgets it when it is emptied', async () => {
    const list = ['Name;Price excl. VAT;VAT', 'Milk;1.10;7%'];
    const unit = page.getByLabel('Unit for all rows');
    const saved = () => readSavedRows(page);
    await bring('rounds/import', ...list);
    await unit.fill('crock');
    await confirmColumns(page);
    await send(page, 'Import price list');
    await bring('rounds/import', ...list);
    expect(await text()).toContain('Unit is “crock” where a row has none');
    expect([await saved(), await buttons('Import price list')]).toEqual([expect.stringContaining('crock'), 1]);
    await unit.fill('');
    await updatePreview(page);
    expect(await text()).not.toContain('crock');
  });

  await step('shows one row of each kind of a long list, also its last row', async () => {
    const rows = Array.from({ length: 200 }, (_, row) => `2025-12-23;Payer ${row};${row + 1}.00`);
    await bring('money/bank', 'Date;Text;Amount', ...rows, '2025-12-24;Rent;-30.00');
    const shown = await page.getByRole('table', { name: 'Your file' }).locator('tbody').allInnerTexts();
    expect(shown).toHaveLength(8);
    expect(shown[0]).toMatch(/^2\s+2025-12-23\s+Payer 0\s+1\.00[^]*193 more rows are like this one/);
    expect(shown[7]).toMatch(/^202\s+2025-12-24\s+Rent\s+-30\.00[^]*−30\.00/);
    expect(await flawsOf(page)).toEqual([]);
  });
});
