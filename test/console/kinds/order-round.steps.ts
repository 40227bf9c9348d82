// The longer steps of the story of order rounds.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page as BrowserPage } from 'playwright-core';
import { hasBrowser, withScript } from '../browser/browser';
import { send, type Page } from '../driver';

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
  // The pauses let taps fall before, between and after the answers.
  for (const [place, pause] of [0, 0, 300, 600, 850, 900, 0, 0].entries()) {
    await phone.getByLabel(`${place === 7 ? 'Less' : 'More'} of Salt`).click({ delay: 40 });
    await sleep(pause);
  }
  expect(await quantity(phone, 'Salt').inputValue()).toBe('6');
  await phone.getByText('30.00 ETB').waitFor();
}

export async function changeSingleArticles(coordinator: Page, approver: Page): Promise<void> {
  const change = async (name: string) => {
    await link(coordinator, 'Change one article').click();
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
  await send(coordinator, 'Send for approval', { Code: 'Y1', Name: 'Yeast', 'Tax rate': '0' });
  await change('Spice 0');
  await send(coordinator, 'Withdraw this article');
  await link(coordinator, 'Order rounds').click();
  expect(await text(coordinator)).toContain('Newer prices are waiting for approval');
  await approver.goto(agreement);
  const [card = ''] = (await text(approver)).split('Valid until');
  expect(card).toMatch(/Salt[^]*55.00[^]*Yeast[^]*Spice 0/);
  expect(card).not.toMatch(/White flour|Freight/);
  await send(approver, 'Approve');
}
