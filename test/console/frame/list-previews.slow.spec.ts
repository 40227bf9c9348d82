import { range } from 'es-toolkit';
import type { Page } from 'playwright-core';
import { isLongRun } from '../../support/harness/long-run';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { describeInBrowser, openPhoneLike } from '../browser/browser';
import { answerAsUsual, confirmColumns, editRow, paper, send, signIn, unfoldPreview, updatePreview } from '../driver';
import type { HttpPage } from '../driver/http-page';

/** Each list leaves a question open, and `answer` answers it. */
const imports = [
  {
    path: 'members/import',
    headings: 'Zone name;Plot name',
    row: (index: number) => `Zone ${index};Mill ${index}`,
    answer: (page: Page) => page.locator('#questions select').selectOption('B'),
    submit: /^Import/,
    limits: { rows: 2_000, megabytes: 10 },
  },
  {
    path: 'money/opening',
    headings: 'Name;Invoice;Amount;Due',
    row: (index: number) => `Presser 0;A${index};5.00;03/04/2025`,
    answer: (page: Page) => page.getByLabel('The day', { exact: true }).check(),
    submit: /^Send for approval/,
    limits: { rows: 3_000, megabytes: 10 },
  },
  {
    path: 'rounds/import',
    headings: 'Name;Unit;Price excl. VAT',
    row: (index: number) => `Jam ${index};jar;2.50`,
    answer: (page: Page) => page.getByLabel('Tax rate in % for rows').fill('7'),
    submit: /^Import price list/,
    limits: { rows: 10_000, megabytes: 7 },
  },
  {
    path: 'money/bank',
    headings: 'Date;Text;Amount',
    row: (index: number) => `2025-12-23;Payer ${index};5.00`,
    answer: (page: Page) => page.getByLabel('Money that came in').check(),
    submit: /^Enter/,
    limits: { rows: 50_000, megabytes: 20 },
  },
  {
    path: 'recorded/import',
    headings: 'Date;What;Member;Amount',
    row: (index: number) => `2025-10-14;Seed ${index};Presser 0;${index + 1}.00`,
    answer: (page: Page) => page.getByLabel('Purchase', { exact: true }).check(),
    submit: /^Send .* for approval/,
    limits: { rows: 5_000, megabytes: 7 },
  },
] as const;
type Import = (typeof imports)[number];

/** A preview of this many rows is several screens long. */
const previewedRows = isLongRun ? 2_000 : 40;

const writeList = ({ headings, row }: Import, length: number) => [headings, ...range(length).map(row)].join('\n');
const toFile = (text: string) => ({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
const theButton = (page: Page) => page.locator('.pinned button');

async function press(page: Page, button = theButton(page)): Promise<void> {
  await Promise.all([page.waitForEvent('load'), button.click()]);
}

/** Expects that nothing covers the button at the top, the middle and the end of the page, on a phone and a laptop. */
async function expectButtonInView(page: Page): Promise<void> {
  expect(await page.locator('main button.primary, .pinned button').count()).toBe(1);
  for (const width of [1280, 360]) {
    await page.setViewportSize({ width, height: 640 });
    const seen = await theButton(page).evaluate((button) =>
      [1, 0.5, 0].map((share) => {
        scrollTo(0, share * document.documentElement.scrollHeight);
        const { left, right, bottom } = button.getBoundingClientRect();
        return right <= innerWidth && document.elementFromPoint((left + right) / 2, bottom - 2) === button;
      }),
    );
    expect(seen).toEqual([true, true, true]);
  }
}

describeInBrowser('Every import', () => {
  it('refuses a file at the upload, asks first, and has one button in view', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const village = await found(server, 'village', 2);
    const [coordinator] = await signIn(server, village, [village.by.coordinator]);
    const page = await openPhoneLike(coordinator as HttpPage, { javaScriptEnabled: false });
    const [members, , , bank] = imports;

    /** Fills the form, and returns its button. */
    async function choose<Tab extends typeof coordinator>(tab: Tab, { path }: Import, text: string) {
      await tab.goto(`${server.url}/village/${path}`);
      if (path === 'money/opening') await tab.getByLabel('Balances at the end of').fill('2025-12-31');
      await tab.locator('[name=file]').setInputFiles(toFile(text));
      return tab.getByRole('button', { name: 'Preview' }) as ReturnType<Tab['getByRole']>;
    }

    async function readRefusal(list: Import, text: string): Promise<string> {
      await (await choose(coordinator, list, text)).click();
      return (await coordinator.getByRole('alert').allInnerTexts()).join();
    }

    for (const list of imports) {
      await step(`${list.path} refuses what is empty or too large, and names the limit`, async () => {
        const { rows, megabytes } = list.limits;
        for (const text of ['', '\uFEFF \r\n', ';;\n;;\n', `${list.headings}\n;\n`, 'Kundi;Mahali', 'Name\n'])
          expect([text, await readRefusal(list, text)]).toEqual([text, expect.stringContaining('is empty')]);
        expect(await readRefusal(list, writeList(list, rows + 1))).toContain(`${rows.toLocaleString('en')} rows`);
        expect(await readRefusal(list, 'x'.repeat((megabytes + 0.25) * 2 ** 20))).toContain(`${megabytes} MB`);
      });

      await step(`${list.path} asks first, and keeps its button in view without script`, async () => {
        await press(page, await choose(page, list, writeList(list, previewedRows)));
        const firstCard = page.locator('main .card').first();
        expect(await firstCard.innerText()).toMatch(/^Open questions 1\s+Needs your answer/);
        expect(await firstCard.locator('input:checked').count()).toBe(0);
        await expectButtonInView(page);
        await list.answer(page);
        await press(page);
        expect(await theButton(page).innerText()).toMatch(list.submit);
        await expectButtonInView(page);
      });
    }

    await step('a changed answer leads to the new preview, and saves nothing', async () => {
      await page.getByLabel('Kind of action in').selectOption('Sale');
      await press(page);
      expect(await page.getByRole('alert').innerText()).toContain('Nothing is imported yet.');
      const { recordedActions } = await village.by.coordinator.ask('{ recordedActions(first: 1) { nodes { id } } }');
      expect(recordedActions.nodes).toEqual([]);
    });

    await step('a statement asks about an unknown payer, and is refused while no row is chosen', async () => {
      await (await choose(coordinator, bank, `${bank.headings}\n2025-12-23;Payer;+5.00`)).click();
      await confirmColumns(coordinator);
      await coordinator.getByText('Choose what 1 payment is for.').waitFor();
      await expect(send(coordinator, 'Enter selected payments')).rejects.toThrow('Nothing is selected.');
    });

    await step('a member list of 9 MB is imported', async () => {
      const padding = `${' '.repeat(1_022)};\n`.repeat(9 * 1_024);
      await (await choose(coordinator, members, `Business name;Town\nDairy;Bako\n${padding}`)).click();
      await confirmColumns(coordinator);
      await send(coordinator, 'Import 1 member');
      await coordinator.getByText('1 member added').waitFor();
    });

    await step('a file beyond what the server reads gets a page with the limit', async () => {
      await press(page, await choose(page, members, 'x'.repeat(11 * 2 ** 20)));
      expect(await page.getByRole('alert').innerText()).toContain('10 MB');
    });

    await step('with script, the button says when it will update, and an empty paper is refused', async () => {
      const phone = await openPhoneLike(coordinator as HttpPage);
      await (await choose(phone, members, 'x'.repeat(11 * 2 ** 20))).click();
      await phone.getByRole('alert').getByText('parts of 10 MB').waitFor();
      await (await choose(phone, members, 'Name;Village;Phone\nMill;Ambo;0911223399')).click();
      await phone.getByRole('button', { name: 'Confirm the columns' }).click();
      const importButton = phone.getByRole('button', { name: 'Import 1 member' });
      await importButton.waitFor();
      await editRow(phone, 2);
      await phone.getByLabel('Cell B2').fill('Guder');
      await phone.getByRole('button', { name: 'Update preview' }).click();
      await importButton.waitFor();
      await phone.getByLabel('Signed list').setInputFiles({ ...paper, buffer: Buffer.alloc(0) });
      await importButton.click();
      await phone.getByRole('alert').getByText('“paper.pdf” is empty').waitFor();
      await phone.getByLabel('Signed list').setInputFiles(paper);
      await importButton.click();
      await phone.getByText('1 member added').waitFor();
    });
  });
});

it('Every import saves a list in which a cell was emptied in the preview', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [page] = await signIn(server, village, [village.by.coordinator]);
  // Cell B2 is the one to empty.
  const lists: Record<Import['path'], string> = {
    'members/import': 'Business name;Town\nDairy;unknown',
    'money/opening': 'Name;Due;Invoice;Amount\nPresser 0;soon;A1;5.00',
    'rounds/import': 'Name;Category;Unit;Price excl. VAT;VAT %\nJam;unknown;jar;2.50;7',
    'money/bank': 'Date;Reference;Name;Amount\n2025-12-23;unknown;Payer;+5.00',
    'recorded/import': 'Date;Supplier;Type;What;Member;Amount\n2025-10-14;unknown;Purchase;Seed;Presser 0;5.00',
  };
  const failures: string[] = [];
  for (const { path, submit } of imports) {
    await page.goto(`${server.url}/village/${path}`);
    if (path === 'money/opening') await page.getByLabel('Balances at the end of').fill('2025-12-31');
    await page.locator('[name=file]').setInputFiles(toFile(lists[path]));
    await page.getByRole('button', { name: 'Preview' }).click();
    await answerAsUsual(page);
    await confirmColumns(page);
    await unfoldPreview(page);
    const folded = page.locator('details.edit:not([open]) > summary');
    while ((await folded.count()) > 0) await folded.first().click();
    await page.getByLabel('Cell B2').fill('');
    await updatePreview(page);
    if (path === 'money/bank') await page.getByLabel('Or record as income').selectOption('Other income');
    for (const file of await page.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
    await page.getByRole('button', { name: submit }).click();
    for (const alert of await page.getByRole('alert').allInnerTexts()) failures.push(`${path}: ${alert}`);
  }
  expect(failures).toEqual([]);
});
