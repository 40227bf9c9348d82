// How a person fills in "Record what happened".
import type { Page } from '../driver';
import type { Finder } from '../driver/page';

export const rowOf = (page: Page, name: string) => page.getByRole('group', { name, exact: true });

export const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Fills fields by the beginnings of their labels. */
export async function fill(within: Finder, fields: Record<string, string>): Promise<void> {
  for (const [label, text] of Object.entries(fields))
    await within
      .getByLabel(new RegExp(`^${label}`))
      .first()
      .fill(text);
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
