import { range } from 'es-toolkit';
import { makeMemberReference } from '@jointly/domain';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { found, type Village } from '../../support/scenes/village';
import { flawsOf, hasBrowser, lookAt } from '../browser/browser';
import { measurePage } from '../browser/measures';
import {
  answerAsUsual,
  chooseMeaning,
  confirmColumns,
  editRow,
  send,
  signIn,
  updatePreview,
  type Page,
} from '../driver';

let server: SpawnedServer;
let village: Village;
let page: Page;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 6, ['coordinator', 'treasurer']);
  [page] = await signIn(server, village, [village.by.coordinator]);
}, 120_000);
afterAll(() => server.discard());

async function bring(path: string, ...lines: string[]): Promise<void> {
  await page.goto(`${server.url}/village/${path}`);
  if (path === 'money/opening') await page.getByLabel('Balances at the end of').fill('2025-11-30');
  await page.locator('textarea[name=text]').fill(lines.join('\n'));
  await page.getByRole('button', { name: 'Preview' }).click();
}

/** What each row of the grid becomes. */
const readResults = async () =>
  (await page.locator('.becomes').allTextContents()).map((text) => text.replace(/\s+/g, ' ').trim());

const measureAt = (width: number) =>
  lookAt(page, async (shown) => {
    await shown.setViewportSize({ width, height: 800 });
    return measurePage(shown);
  });

/** Lists whose headings mean nothing to Jointly. The last column has two texts. */
const unknownLists = [
  {
    path: 'members/import',
    meanings: ['Business name', 'Village or town'],
    row: 'Mill #;Ambo',
    result: /Mill 0.*Ambo/,
  },
  {
    path: 'money/opening',
    meanings: ['Member or supplier', 'Amount still open'],
    row: 'Presser #;1#.50',
    result: /Presser 0.*10\.50/,
  },
  {
    path: 'rounds/import',
    meanings: ['Name', 'Unit', 'Price', 'Tax rate'],
    row: 'Jam #;jar;1#.50;7%',
    result: /Jam 0.*10\.50 per jar.*7%/,
  },
  {
    path: 'money/bank',
    meanings: ['Booking date', 'Name or description', 'Amount'],
    row: '2025-12-1#;Rent #;-1#.50',
    result: /Rent 0.*10 Dec.*−10\.50/,
  },
  {
    path: 'recorded/import',
    meanings: ['Date', 'Kind', 'Title', 'Member', 'Amount'],
    row: '2025-10-1#;Purchase;Seed #;Presser #;1#.50',
    result: /Seed 0.*10 October.*Presser 0 10\.50/,
  },
];

test.each(unknownLists)('$path shows the file, and takes any column and group as told', async (list) => {
  const { path, meanings, row, result } = list;
  const letters = [...'ABCDEF'];
  const headings = [...meanings, ''].map((_, index) => `Zq${letters[index]}`).join(';');
  const rows = range(4).map((index) => `${row.replaceAll('#', `${index}`)};${index < 3 ? 'keep' : 'drop'}`);
  const groupColumn = letters[meanings.length]!;

  await step('shows the cells, even if no column is understood', async () => {
    await bring(path, headings, ...rows);
    expect(await page.getByRole('table', { name: 'Your file' }).innerText()).toMatch(/keep[^]*drop/);
    expect(await flawsOf(page)).toEqual([]);
    expect((await measureAt(360))?.width ?? 360).toBe(360);
  });

  await step('shows what each row becomes with the chosen columns', async () => {
    for (const [index, meaning] of meanings.entries()) await chooseMeaning(page, letters[index]!, meaning);
    await chooseMeaning(page, groupColumn, 'Not used');
    await updatePreview(page);
    await answerAsUsual(page);
    for (const option of await page.locator('#questions :is([value=IGNORE], [value=PAYER])').all())
      await option.check();
    await updatePreview(page);
    expect(await page.locator('#questions').allInnerTexts()).toEqual([]);
    expect((await readResults())[0]).toMatch(result);
  });

  await step('leaves out a group of rows, and takes it back', async () => {
    await page.getByLabel('Treat rows differently by').selectOption(groupColumn);
    await updatePreview(page);
    await page.getByLabel('1 row with “drop”').selectOption('Leave out');
    await updatePreview(page);
    expect((await readResults()).map((text) => text === 'Left out.')).toEqual([false, false, false, true]);
    await page.getByLabel('Treat rows differently by').selectOption('No column');
    await updatePreview(page);
    expect(await readResults()).not.toContain('Left out.');
    expect(await page.getByLabel('with “drop”').count()).toBe(0);
  });
});

test('A column of yes and no tells the units of a price list, also in the next list', async () => {
  const list = (price: string) => [
    'Name;Net price;VAT;weighed',
    'Honey;6.00;7%;no',
    'Eggs;3.00;7%;no',
    `Bacon;${price};7%;yes`,
  ];
  const readStored = async () => {
    const { priceLists } = await village.by.coordinator.ask(
      '{ priceLists(first: 1) { nodes { articles(first: 9) { nodes { name unit } } } } }',
    );
    return priceLists.nodes[0].articles.nodes.map(({ name, unit }: Record<string, string>) => `${name} ${unit}`).sort();
  };
  await bring('rounds/import', ...list('18.00'));
  await page.locator('#questions').getByLabel('perhaps “weighed”').selectOption('D');
  await confirmColumns(page);
  expect(await page.getByRole('button', { name: 'Import price list' }).count()).toBe(0);
  await page.getByLabel('2 rows with “no”').selectOption('Per piece or pack');
  await page.getByLabel('1 row with “yes”').selectOption('Per kilogram');
  await updatePreview(page);
  await answerAsUsual(page);
  await updatePreview(page);
  await send(page, 'Import price list');
  expect(await readStored()).toEqual(['Bacon kg', 'Eggs piece', 'Honey piece']);

  await bring('rounds/import', ...list('19.00'), 'Salami;22.00;7%;YES');
  await send(page, 'Import price list');
  expect(await readStored()).toEqual(['Bacon kg', 'Eggs piece', 'Honey piece', 'Salami kg']);
});

test('The grid of a long and wide list has 20 rows, with a row of each group, and its used columns first', async () => {
  const unused = range(140).map((index) => `Zq${index}`);
  const rows = range(300).map(
    (index) => `${';'.repeat(140)}2025-12-13;Payer ${index};-5.00;${index < 288 ? 'usual' : `sort ${index % 11}`}`,
  );
  await bring('money/bank', `${unused.join(';')};Date;Text;Amount;Zq`, ...rows);
  await page.locator('[name="answer.GROUP_BY"]').selectOption('EN');
  await updatePreview(page);
  const grid = page.getByRole('table', { name: 'Your file' });
  expect((await grid.locator('thead label').allInnerTexts()).slice(0, 3)).toEqual([
    'EK: Date',
    'EL: Text',
    'EM: Amount',
  ]);
  expect(await grid.locator('select').count()).toBe(144);
  expect((await readResults()).length).toBeLessThanOrEqual(20);
  expect(new Set((await grid.innerText()).match(/usual|sort \d+/g)).size).toBe(12);
});

test('One button ignores the many unused columns of a statement, except one that the person has explained', async () => {
  await bring('money/bank', 'Date;Text;Amount;Zq1;Zq2;Zq3;Zq4', '2025-12-13;Rent;-9.00;0.25;1.50;2.75;3.10');
  await page.locator('[name="answer.UNUSED_FIGURES:D"][value=fee]').check();
  await page.getByRole('button', { name: 'Ignore the 4 columns' }).click();
  expect(await page.locator('#questions').innerText()).toMatch(/^Open questions 1[^]*0\.25 under “Zq1”/);
});

test('A row of an opening list that is skipped with a warning is not folded away', async () => {
  await bring('money/opening', 'Name;Amount;Paid', 'Presser 0;50;10', 'Presser 1;-20;-20');
  expect(await page.locator('#rows-OTHER').innerText()).toContain('may change what is owed');
});

test('A gap in the balance of a statement leaves one row to the person', async () => {
  const rows = ['Opening balance;;50.00', 'Dues;30.00;80.00', 'Rent;20.00;55.00', 'Stamps;5.00;50.00'];
  await bring('money/bank', 'Day;Details;Amount;Balance', ...rows.map((row, index) => `2025-12-1${index};${row}`));
  await confirmColumns(page);
  expect(await page.locator('#rows-WRONG').innerText()).toMatch(/Rows to correct 1[^]*Rent/);
  expect(await page.locator('.pinned').innerText()).not.toContain('received');
  await page.getByLabel('Direction in row 4').selectOption('Paid out');
  await updatePreview(page);
  expect((await page.locator('#rows-TAKEN td.num').allInnerTexts()).sort()).toEqual(['30.00', '−20.00', '−5.00']);

  await step('a choice in a row outlasts the comparison with a typed balance', async () => {
    const category = page.getByRole('row').filter({ hasText: 'Stamps' }).getByLabel('Or record as');
    await category.selectOption('Other expenses');
    await page.getByRole('button', { name: 'Compare with the cash book' }).click();
    await page.getByLabel('Closing balance').fill('50');
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await page.getByText('differ by 50.00').waitFor();
    expect(await category.inputValue()).not.toBe('');
  });
});

test('A statement of nine rows takes 250 words and 1,500 px, and is compared after its import', async () => {
  const references = village.members.slice(0, 5).map(({ enterpriseId }) => makeMemberReference(enterpriseId));
  const payments: (readonly [string, number])[] = [
    ...references.map((reference) => [`Dues ${reference}`, 40] as const),
    ['Transfer from Presser 5', 45],
    ['North Mill invoice 17', -120],
    ['Account fee', -4],
    ['Van hire October', -60],
  ];
  let balance = 0;
  const rows = payments.map(([text, amount], day) => `2025-12-1${day};${text};${amount}.00;${(balance += amount)}.00`);
  async function expectCalm(): Promise<void> {
    if (!hasBrowser('the size of a statement’s preview')) return;
    const { words, height } = (await measureAt(1280))!;
    expect(words).toBeLessThanOrEqual(250);
    expect(height).toBeLessThanOrEqual(1_500);
  }

  await bring('money/bank', 'Date;Details;Amount;Balance', ...rows);
  await expectCalm();
  await confirmColumns(page);
  await expectCalm();
  expect(await page.getByRole('main').innerText()).toMatch(/Presser 5[^]*Van hire[^]*5 rows need no choice/);
  await page.getByRole('button', { name: /^Enter 5 matched/ }).click();
  await page.getByText('The statement and the cash book differ by 61.00').waitFor();

  await step('the address of the comparison opens the statement for no other association', async () => {
    const town = await found(server, 'town', 0, ['coordinator', 'treasurer']);
    const [stranger] = await signIn(server, town, [town.by.treasurer]);
    await stranger.goto(page.url().replace('/village/', '/town/'));
    expect(await stranger.getByRole('alert').innerText()).toContain('This preview has expired.');
  });
});

test('Freight in a row of its own is shared, and a typed title fills only the rows without one', async () => {
  const rows = ['Flour;Presser 0;30.00', 'Oil;Presser 1;10.00', 'Carriage;;8.00'].map((row) => `2025-09-14;${row}`);
  await bring('recorded/import', 'Date;Item;Member;Amount', ...rows, '2025-09-20;;Presser 2;5.00');
  await page.getByLabel('Purchase', { exact: true }).check();
  await page.locator('[name="answer.ALL:title"]').fill('Sundries');
  await updatePreview(page);
  await page.locator('#questions [value=BY_AMOUNT]').check();
  await updatePreview(page);
  expect(await page.locator('#rows-ACTIONS').innerText()).toMatch(/Flour[^]*36\.00[^]*Oil[^]*12\.00[^]*Sundries/);
  await page.getByRole('button', { name: 'Send 3 actions' }).click();

  await bring('recorded/import', 'Date;Item;Member;Amount', ...rows.map((row) => row.replace('10.00', '50.00')));
  await page.getByLabel('Purchase', { exact: true }).check();
  await updatePreview(page);
  await page.getByText('or the parts will not add up to the cost').waitFor();
  await editRow(page, 3);
  await page.getByLabel('What row 3 is').selectOption('Sale');
  await updatePreview(page);
  expect(await page.locator('#rows-ACTIONS').innerText()).toMatch(/Oil\s+Sale/);
});
