// The longer steps of the story of order rounds.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page as BrowserPage } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { hasBrowser, withScript } from '../browser/browser';
import { answerAsUsual, choose, confirmColumns, openTask, paper, send, type Locator, type Page } from '../driver';

export const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true }).first();
export const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last();
export const row = (page: Page, hasText: string) => page.getByRole('row').filter({ hasText }).first().innerText();
export const text = (page: Page) => page.getByRole('main').innerText();
export const alert = (page: Page) => page.getByRole('alert').innerText();
export const quantity = (page: Page, article: string) => page.getByLabel(article, { exact: true });

export async function tapsOnSlowConnection(member: Page, round: string): Promise<void> {
  if (!hasBrowser('taps on a slow connection')) return;
  await member.goto(round);
  const phone = (await withScript(member)) as BrowserPage;
  await phone.route(round, (route) => sleep(600).then(() => route.continue()));
  // Seven taps on "More" and one on "Less" leave 6. The pauses let taps fall before, between and after the answers.
  for (const [place, pause] of [0, 0, 300, 600, 850, 900, 0, 0].entries()) {
    await phone.getByLabel(`${place === 7 ? 'Less' : 'More'} of Salt`).click({ delay: 40 });
    await sleep(pause);
  }
  expect(await quantity(phone, 'Salt').inputValue()).toBe('6');
  await phone.getByText('30.00 ETB').waitFor();
}

async function confirmShopPrice(officer: Page, submit: string): Promise<void> {
  await button(officer, submit).click();
  expect(await alert(officer)).toContain('Yeast: the price is 12 ETB alone and 3 ETB together');
  await officer.getByLabel('Yes, these prices are right').check();
  await send(officer, submit);
}

export async function changeSingleArticles(coordinator: Page, approver: Page): Promise<void> {
  const change = async (name: string) => {
    await choose(coordinator, 'Change one article');
    await link(coordinator, name).click();
  };
  await link(coordinator, 'Order rounds').click();
  await link(coordinator, 'Prices and terms').click();
  await coordinator.getByRole('table', { name: 'Supply agreements' }).getByRole('link').click();
  const agreement = coordinator.url();
  await change('Salt');
  await coordinator.getByLabel('Price', { exact: true }).fill('55');
  await button(coordinator, 'Send for approval').click();
  expect(await alert(coordinator)).toContain('you entered 55 ETB, but about 5 ETB was expected');
  await coordinator.getByLabel('Yes, this figure is right').check();
  await send(coordinator, 'Send for approval');
  await change('Add an article');
  await coordinator.getByLabel('Price', { exact: true }).fill('3');
  await coordinator.getByLabel('Unit', { exact: true }).fill('500g');
  for (const [label, value] of Object.entries({ Code: 'Y1', Name: 'Yeast', 'Tax (%)': '0', 'Shop price': '12' }))
    await coordinator.getByLabel(label).first().fill(value);
  await confirmShopPrice(coordinator, 'Send for approval');
  await change('Spice 0');
  await send(coordinator, 'Withdraw this article, or mark it as sold out');
  await link(coordinator, 'Order rounds').click();
  expect(await text(coordinator)).toContain('Newer prices are waiting for approval');
  await approver.goto(agreement);
  const [card = ''] = (await text(approver)).split('Valid until');
  expect(card).toMatch(/Salt[^]*55.00[^]*Yeast[^]*Spice 0/);
  expect(card).not.toMatch(/White flour|Freight/);
  await confirmShopPrice(approver, 'Approve');
}

async function orderAsLastTime(member: Page): Promise<void> {
  await openTask(member, 'MILL-2');
  await button(member, 'Save basket').click();
  expect(await alert(member)).toContain('the basket is empty');
  expect(await text(member)).not.toContain('F1');
  await send(member, 'Order the same as last time');
}

/**
 * Plays a round and counts the officers' clicks on links and buttons. Typing and choosing a file don't count. Each
 * visit begins on the home page, and the deadline passes by itself.
 */
export async function countClicks(
  server: SpawnedServer,
  { coordinator, approver, treasurer }: Record<'coordinator' | 'approver' | 'treasurer', Page>,
  members: readonly Page[],
  priceList: typeof paper,
): Promise<number> {
  let clicks = 0;
  const click = (target: Locator) => {
    clicks++;
    return target.click();
  };
  const task = (page: Page, title: string) => {
    clicks++;
    return openTask(page, title);
  };
  const home = (page: Page) => caughtUp(server).then(() => page.goto(`${server.url}/mill`));

  await home(coordinator);
  await click(link(coordinator, 'New price list'));
  await coordinator.locator('[name=file]').setInputFiles(priceList);
  await click(button(coordinator, 'Preview'));
  // Only the first list with its headings needs this, so it is no click of a round.
  await answerAsUsual(coordinator);
  await confirmColumns(coordinator);
  await click(button(coordinator, 'Import and send for approval'));
  expect(await text(coordinator)).toContain('imported and sent for approval. A second person now has to approve it');
  await task(approver, 'Approve these prices');
  await click(button(approver, 'Approve'));
  await expectNoSecondProposal(server, coordinator, priceList);
  await home(coordinator);
  await click(button(coordinator, 'Open MILL-2'));
  for (const member of members) await orderAsLastTime(member);
  await moveClock(server, '2026-01-20T09:00:00.000Z');

  await task(coordinator, 'Place the order');
  await click(button(coordinator, 'Place order for 962.00 ETB'));
  clicks += await link(coordinator, 'WhatsApp').count();
  await task(coordinator, 'Check in the delivery');
  await click(button(coordinator, 'Confirm and open the sheet'));
  expect(coordinator.url()).toMatch(/\/sheet$/);

  await task(treasurer, 'Record the supplier’s invoice');
  await treasurer.getByLabel('Invoice number').fill('A-18');
  await treasurer.getByLabel('Total with tax').fill('962');
  await treasurer.getByLabel('Photo or PDF').setInputFiles(paper);
  await click(button(treasurer, 'Record and bill 962.00 ETB'));
  expect(await text(treasurer)).toMatch(/Billed to members\s+962.00/);
  await home(treasurer);
  const buffer = Buffer.from(`Date;Text;Amount\n20/01/2026;${await readPaymentReference(members[0]!)};100.00`);
  await treasurer.locator('[name=file]').setInputFiles({ name: 'bank.csv', mimeType: 'text/csv', buffer });
  await click(button(treasurer, 'Preview'));
  await confirmColumns(treasurer);
  await click(button(treasurer, 'Enter 1 payment'));
  expect(treasurer.url()).toMatch(/\/money$/);
  return clicks;
}

/** The payment reference on the member's invoice for the round that it has open. */
async function readPaymentReference(member: Page): Promise<string> {
  await member.reload();
  await link(member, 'View invoice').click();
  return /\b[4-9]\d{3} \d{4}\b/.exec(await text(member))![0];
}

/** Imports the approved price list again. */
async function expectNoSecondProposal(server: SpawnedServer, coordinator: Page, priceList: typeof paper) {
  await coordinator.goto(`${server.url}/mill/rounds/import`);
  await coordinator.locator('[name=file]').setInputFiles(priceList);
  await button(coordinator, 'Preview').click();
  await button(coordinator, 'Import and send for approval').click();
  expect(await text(coordinator)).toContain('nothing to approve');
}
