import type { Page } from '../driver';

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
