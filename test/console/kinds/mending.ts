// How a person mends an entry from its row.
import { eventually } from '../../support/harness/client';
import { choose, menuEntries, paper, type Locator, type Page } from '../driver';

const linkIn = (within: Locator, name: string) => within.getByRole('link', { name, exact: true, includeHidden: true });

/** Follows a link, which can be a button or an entry of a menu. */
export async function follow(page: Page, name: string, within = page.getByRole('main')): Promise<void> {
  const isInMenu = (await menuEntries(within)).includes(name);
  await (isInMenu ? choose(page, name, within) : linkIn(within, name).first().click());
}

/** Follows a link in the row that has this text, as soon as the row is there. */
export async function openInRow(page: Page, text: string, link: string): Promise<void> {
  const row = page.locator('tr, .facts > div', { hasText: text });
  await eventually(
    () => page.goto(page.url()).then(() => linkIn(row, link).count()),
    (count) => count > 0,
  );
  await follow(page, link, row);
}

export const openedForm = (page: Page) => page.locator('main form[method=post]');

/** Fills the open form and sends it. The result is what the page then asks or refuses, or else an empty text. */
export async function submit(page: Page, fields: Record<string, string> = {}): Promise<string> {
  const form = openedForm(page);
  for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).first().fill(value);
  for (const file of await form.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  await form.locator('button').first().click();
  return (await page.getByRole('alert').allTextContents()).join();
}

/** Sends a correction, agrees to what it changes, and returns what the page said about that. */
export async function correct(page: Page, fields: Record<string, string>): Promise<string> {
  const preview = await submit(page, fields);
  await openedForm(page).getByLabel('Yes, correct it').check();
  expect(await submit(page)).toBe('');
  return preview;
}

export async function approve(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page
    .getByRole('button', { name: /^Approve/ })
    .first()
    .click();
  expect(await page.getByRole('alert').allTextContents()).toEqual([]);
}

/** Unfolds the finished stages of a page, and reads it. */
async function readUnfolded(page: Page): Promise<string> {
  const folded = page.locator('.stage:not([open]) > summary');
  while ((await folded.count()) > 0) await folded.first().click();
  return page.getByRole('main').innerText();
}

/** Reloads a page until it shows the text. Some figures appear only a moment after the form was sent. */
export const shows = (page: Page, address: string, text: string | RegExp) =>
  eventually(
    () => page.goto(address).then(() => readUnfolded(page)),
    (shown) => (typeof text === 'string' ? shown.includes(text) : text.test(shown)),
  );
