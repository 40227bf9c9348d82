// The two forms with which every short way ends. Both begin on the page of the joint action, and lead back to it.
import { caughtUp } from '../../support/harness/caught-up';
import type { Page } from '../driver';
import type { Upload } from '../driver/page';

async function follow(page: Page, link: RegExp): Promise<void> {
  await caughtUp({ url: new URL(page.url()).origin });
  await page.goto(page.url().replace(/#.*/, ''));
  const main = page.getByRole('main');
  expect(await main.innerText()).toMatch(link);
  await main.getByRole('link', { name: link }).click();
  await page.getByRole('checkbox').first().waitFor();
}

async function submit(page: Page, button: string): Promise<void> {
  await page.getByRole('button', { name: button }).click();
  await page.locator('#done, #why').waitFor();
  expect(await page.locator('#why').allInnerTexts()).toEqual([]);
}

interface Ticking {
  /** The name of the only party that has paid or was paid. */
  readonly only?: string;
  readonly paper?: Upload;
  readonly isCash?: boolean;
}

export async function tickPayments(page: Page, { only, paper, isCash }: Ticking = {}): Promise<void> {
  await follow(page, /Record (several )?pay(ments|outs)|Tick what was paid/);
  for (const tick of await page.getByRole('checkbox', only ? { name: only } : {}).all()) await tick.check();
  if (isCash) for (const till of await page.getByLabel(/^Money (received|paid)/).all()) await till.selectOption('CASH');
  if (paper) await page.getByLabel('Bank statement or cash sheet').setInputFiles(paper);
  await submit(page, 'Send for approval');
}

export async function approvePayments(page: Page): Promise<void> {
  await follow(page, /Approve (\d+ )?payments?/);
  await submit(page, 'Approve selected');
}
