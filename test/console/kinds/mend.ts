import { choose, paper, type Locator, type Page } from '../driver';

/** The row of a table that has this text, even if the table is folded. */
export const rowOf = (page: Page, table: string, text: string | RegExp): Locator =>
  page.getByRole('table', { name: table, includeHidden: true }).locator('tr').filter({ hasText: text }).first();

/**
 * Opens this entry of a menu, changes its fields and sends the form. If the page asks to confirm a difference in money,
 * it agrees. Returns the alerts of the next page.
 */
export async function mend(
  page: Page,
  within: Locator,
  title: string,
  fields: Record<string, string | { label: string }> = {},
): Promise<string[]> {
  await choose(page, title, within);
  const form = page.locator('main form[method=post]').first();
  for (const [label, value] of Object.entries(fields)) {
    const field = form.getByLabel(label).first();
    await (typeof value === 'string' ? field.fill(value) : field.selectOption(value));
  }
  for (const file of await form.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  await form.getByRole('button').last().click();
  const difference = page.getByRole('alert').filter({ hasText: / (more|less)\b/ });
  if ((await difference.count()) > 0) {
    await form.locator('input[name=agreed]').check();
    await form.getByRole('button').last().click();
  }
  return page.getByRole('alert').allTextContents();
}
