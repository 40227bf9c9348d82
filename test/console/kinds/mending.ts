// How a person mends an entry from its row.
import { eventually } from '../../support/harness/client';
import { paper, type Page } from '../driver';

/** Follows a link in the row that has this text, as soon as the row is there. */
export async function openInRow(page: Page, row: string, link: string): Promise<void> {
  const rowLink = page.locator('tr, .facts div', { hasText: row }).getByRole('link', { name: link, exact: true });
  await eventually(
    () => page.goto(page.url()).then(() => rowLink.count()),
    (count) => count > 0,
  );
  await rowLink.first().click();
}

export const follow = (page: Page, name: string) =>
  page.getByRole('main').getByRole('link', { name, exact: true }).first().click();

export const openedForm = (page: Page) => page.locator('#form');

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

/** Reloads a page until it shows the text. Some figures appear only a moment after the form was sent. */
export const shows = (page: Page, address: string, text: string | RegExp) =>
  eventually(
    () => page.goto(address).then(() => page.getByRole('main').innerText()),
    (shown) => (typeof text === 'string' ? shown.includes(text) : text.test(shown)),
  );
