// Specs of pages import this. A page is read over HTTP; `../browser` opens Chromium for what needs scripts or layout.
import { eventually, type Client } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import type { Village } from '../../support/scenes/village';
import { HttpPage } from './http-page';
import type { Finder, Locator, Page, Text } from './page';

export type { Locator, Page };

export const newPage = (): Page => new HttpPage();

/** Signs in with a link, in a page of its own. */
export async function enter(link: string): Promise<Page> {
  const page = newPage();
  await page.goto(link);
  await page.getByRole('button', { name: 'Sign in' }).click();
  return page;
}

/** Gives each of these people a code, and returns their home pages. */
export async function signIn<const People extends readonly Client[]>(
  server: SpawnedServer,
  village: Village,
  people: People,
) {
  const links = await linksFor(server, village, people);
  return (await Promise.all(links.map(enter))) as { -readonly [Place in keyof People]: Page };
}

/** Opens a step that waits for the person on the home page, as soon as it does. */
export async function openTask(page: Page, step: string): Promise<void> {
  const [home] = /^http:\/\/[^/]+\/[^/?]+/.exec(page.url())!;
  const link = page.getByRole('listitem').filter({ hasText: step }).getByRole('link');
  await eventually(
    () => page.goto(home).then(() => link.count()),
    (count) => count > 0,
  );
  await link.first().click();
}

export const paper = { name: 'paper.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7 a paper') };

/** Clicks the first entry with this name in a "⋯" menu of the page or the row. It unfolds what is around the entry. */
export async function choose(page: Page, entry: Text, within: Finder = page): Promise<void> {
  const query = { name: entry, exact: true, includeHidden: true };
  const link = within.locator('.more').getByRole('link', query).first();
  const sameLinks = page.locator(`a[href="${await link.getAttribute('href')}"]`);
  const folded = page.locator('details:not([open], .more)', { has: sameLinks });
  while ((await folded.count()) > 0) await folded.first().locator('summary').first().click();
  // Two menus can have the same link, and opening one closes the other.
  const menu = within.locator('.more', { has: page.getByRole('link', query) }).first();
  if ((await menu.getAttribute('open')) === null) await menu.locator('summary').first().click();
  await link.click();
}

/** Lists the entries of the "⋯" menus of a page or a row. */
export const menuEntries = (within: Finder): Promise<string[]> => within.locator('.more a').allTextContents();

/** Opens the page's forms one after the other, until one has this button. */
async function openFormWith(page: Page, button: Locator): Promise<void> {
  const links = await page.locator('main a[href*="form="]').all();
  const hrefs = await Promise.all(links.map((link) => link.getAttribute('href')));
  for (const href of [...hrefs, page.url()]) {
    await page.goto(new URL(href!, page.url()).href);
    if ((await button.count()) > 0) return;
  }
}

/** Fills the fields of a form by their labels, and sends it. It opens the form first, and fails if it is refused. */
export async function send(page: Page, button: string, fields: Record<string, string> = {}): Promise<void> {
  if (!(page instanceof HttpPage)) throw new Error('In a browser, click the button and wait for what it shows.');
  const pressed = page.getByRole('button', { name: button, exact: true, includeHidden: true }).first();
  if ((await pressed.count()) === 0) await openFormWith(page, pressed);
  const form = page.locator('form', { has: pressed }).first();
  const folded = page.locator('details:not([open])', { has: form }).locator('summary');
  if ((await folded.count()) > 0) await folded.first().click();
  for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).first().fill(value);
  for (const file of await form.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  await pressed.click();
  expect(await page.getByRole('alert').allTextContents()).toEqual([]);
}

/** Shows a list's preview with the changes, as the Enter key does. */
export const updatePreview = (page: Page): Promise<void> => page.locator('.list-preview > button').press('Enter');

/** Unfolds the parts of a list's preview that are folded into one line, such as its grid and its rows. */
export async function unfoldPreview(page: Page): Promise<void> {
  const folded = page.locator('.list-preview details.stage:not([open]) > summary');
  while ((await folded.count()) > 0) await folded.first().click();
}

/** Says in the grid of a list's preview what a column means, by the column's letter. */
export async function chooseMeaning(page: Page, column: string, meaning: string): Promise<void> {
  await unfoldPreview(page);
  await page.locator(`select[name="column.${column}"]`).selectOption(meaning);
}

/** Returns the text of a list's rows as they will be saved. */
export async function readSavedRows(page: Page): Promise<string> {
  await unfoldPreview(page);
  return (await page.getByRole('table', { name: 'Rows as they will be saved' }).allInnerTexts()).join('\n');
}

/** Opens the inputs that correct a row of a list's preview. */
export async function editRow(page: Page, row: number): Promise<void> {
  await unfoldPreview(page);
  await page.getByText(`Edit row ${row}`, { exact: true }).first().click();
}

/**
 * Confirms the columns in the preview of a list, unless a list with its headings was imported before. If a statement
 * has no signs, it answers that the money came in.
 */
export async function confirmColumns(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Confirm the columns' });
  const cameIn = page.locator('#questions [name="answer.PLAIN_AMOUNTS"][value=IN]');
  const isAsked = (await cameIn.count()) > 0;
  if (isAsked) await cameIn.check();
  if (isAsked || (await button.count()) > 0) await page.locator('.pinned button').click();
}

/** Answers the open questions of a price list: prices are for one unit and without tax, and loose goods come in tenths. */
export async function answerAsUsual(page: Page): Promise<void> {
  const usualAnswers = { TAX_INCLUDED: 'NO', SHOP_TAX: 'NO', PRICE_PER: 'UNIT', STEP: 'TENTH' };
  for (const [question, answer] of Object.entries(usualAnswers))
    for (const option of await page.locator(`#questions [name^="answer.${question}"][value=${answer}]`).all())
      await option.check();
}
