// `npm run pictures`: takes the pictures of the README and the guides from the demonstration.
import type { Page } from 'playwright-core';
import { enter } from '../console/browser/chromium';
import { atDemonstration } from './demonstration';

const phone = { viewport: { width: 360, height: 780 }, deviceScaleFactor: 1.5 };
const laptop = { viewport: { width: 1_120, height: 720 } };

async function take(page: Page, name: string, address: string): Promise<void> {
  const answer = await page.goto(address);
  if (!answer?.ok()) throw new Error(`${address} answers ${answer?.status()}.`);
  await page.screenshot({ path: `docs/pictures/${name}.png` });
}

void atDemonstration(async (browser, purchase, links) => {
  const at = (path: string): string => new URL(path, purchase).href;
  const as = (role: string, device: object) => enter(browser, links[role]!, { locale: 'en-GB', ...device });

  await take(await as('member who has not committed yet', phone), 'purchase-phone', purchase);
  const coordinator = await as('coordinator', laptop);
  await take(coordinator, 'purchase-laptop', purchase);
  await coordinator.setViewportSize({ width: 1_280, height: 680 });
  await take(coordinator, 'home', at('/reop'));
  await take(await as('treasurer of order rounds', laptop), 'money', at('/medina/money/receive'));

  const shoemaker = await as('member who orders from a price list', phone);
  const task = await shoemaker.locator('a[href*="/rounds/round_"]', { hasText: 'CUIR-2' }).first().getAttribute('href');
  const round = at(task!.split('?')[0]!);
  await take(shoemaker, 'basket-phone', round);
  await take(shoemaker, 'bill-phone', at('/medina/money'));
  await take(await as('coordinator of order rounds', laptop), 'round', round);
});
