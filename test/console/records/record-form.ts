// How a person fills in "Record what happened".
import type { Page } from '../driver';
import type { Finder } from '../driver/page';
import type { Locator } from '../driver';

export const rowOf = (page: Page, name: string) => page.getByRole('group', { name, exact: true });

export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Fills fields by the beginnings of their labels. */
/** Fills in fields by the beginnings of their labels. It unfolds what is around them, as a person would. */
export async function fill(within: Finder, fields: Record<string, string>): Promise<void> {
  for (const [label, text] of Object.entries(fields)) {
    const field = within.getByLabel(new RegExp(`^${label}`)).first();
    if (!(await field.isVisible())) await unfoldAround(within, field);
    await field.fill(text);
  }
}

async function unfoldAround(within: Finder, field: Locator): Promise<void> {
  const sameField = within.locator(`[id="${await field.getAttribute('id')}"]`);
  const folded = within.locator('details:not([open])', { has: sameField });
  for (let count = await folded.count(); count > 0; count--) await folded.first().locator('summary').first().click();
}

export const receipt = { name: 'shop.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7 the shop') };

export const flour = {
  'What did you buy': 'Flour',
  Supplier: 'seed union',
  'Bought on': '2025-12-14',
  'Cost of goods': '480',
  Freight: '30',
  'Shop price': '1.10',
  Unit: 'kg',
};
