import { paper, type Locator, type Page } from '../driver';

/** The row of a table that has this text. */
export const rowOf = (page: Page, table: string, text: string | RegExp): Locator =>
  page.getByRole('table', { name: table }).getByRole('row').filter({ hasText: text }).first();

/**
 * Unfolds the form with this title, changes its fields and sends it. If the page asks to confirm a difference in money,
 * it agrees. Returns the alerts of the next page.
 */
export async function mend(
  page: Page,
  within: Locator,
  title: string,
  fields: Record<string, string | { label: string }> = {},
): Promise<string[]> {
  const folded = within.locator('details', { has: page.locator('summary', { hasText: title }) }).first();
  await folded.locator('summary').click();
  for (const [label, value] of Object.entries(fields)) {
    const field = folded.getByLabel(label).first();
    await (typeof value === 'string' ? field.fill(value) : field.selectOption(value));
  }
  for (const file of await folded.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  await folded.getByRole('button').last().click();
  const difference = page.getByRole('alert').filter({ hasText: / (more|less)\b/ });
  if ((await difference.count()) > 0) {
    await folded.locator('input[name=agreed]').check();
    await folded.getByRole('button').last().click();
  }
  return page.getByRole('alert').allTextContents();
}
