import { choose, type Page } from '../driver';

/** Finds a row by its first cell, even in a folded stage. */
export const rowNamed = (page: Page, name: string) =>
  page.locator('tr', { has: page.locator('th.lead', { hasText: name }) });

/** Chooses an entry in the menu of the row with this name. */
export const chooseInRow = (page: Page, name: string, entry = 'Correct') => choose(page, entry, rowNamed(page, name));

/** Sends a correction, which shows its differences first. Resolves to the text with these differences. */
export async function correct(page: Page, fields: Record<string, string>, button = 'Save correction'): Promise<string> {
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(label).first().fill(value);
  await page.getByRole('button', { name: button }).click();
  const differences = await page.getByRole('alert').first().innerText();
  await page.getByLabel('Yes, correct it').check();
  await page.getByRole('button', { name: button }).click();
  expect(await page.getByRole('alert').allTextContents()).toEqual([]);
  return differences;
}
