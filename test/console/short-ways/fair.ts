import { paper, type Page } from '../driver';
import { fill, rowOf } from '../records/record-form';

/** Fills in all but the name. */
export async function fillInFair(page: Page): Promise<void> {
  await fill(page, { Place: 'Town hall', Day: '2026-01-12', 'Join by': '2026-01-09', 'Minimum number': '4' });
  await fill(rowOf(page, 'Line 1'), { Item: 'Stand', Amount: '700', 'Price alone': '400' });
  await fill(rowOf(page, 'Line 2'), { Item: 'Van', Amount: '200' });
  await page.getByLabel('Quotes').setInputFiles(paper);
}
