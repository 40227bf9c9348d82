import type { Page as BrowserPage } from 'playwright-core';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, opening, type Village } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';

let server: SpawnedServer;
let village: Village;
let coordinator: Page;

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await found(server, 'village', 55);
  [coordinator] = await signIn(server, village, [village.by.coordinator]);
});
afterAll(() => server?.discard());

async function open(path: string, javaScriptEnabled: boolean): Promise<BrowserPage> {
  const page = await openPhoneLike(coordinator as HttpPage, { javaScriptEnabled });
  await page.goto(`${server.url}/village/${path}`);
  return page;
}

async function openPurchase(hasScripts: boolean): Promise<BrowserPage> {
  const { purchaseId } = await village.by.coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  return open(`purchases/${purchaseId}`, hasScripts);
}

const pageMenu = (page: BrowserPage) => page.locator('.head .more > summary');
const countOpenMenus = (page: BrowserPage) => page.locator('.menu[open]').count();

describeInBrowser('The menu of a page', () => {
  it.each([true, false])('leads to a form and back by keyboard (scripts: %s)', async (hasScripts) => {
    const page = await openPurchase(hasScripts);
    const address = page.url();
    await pageMenu(page).press('Enter');
    const entries = await page.locator('.more[open] a').all();
    const hrefs = await Promise.all(entries.map((entry) => entry.getAttribute('href')));
    const place = hrefs.findIndex((href) => href?.includes('form=cancelBulkPurchase'));
    expect(place).not.toBe(-1);
    for (let presses = 0; presses <= place; presses++) await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.waitForURL(/form=/);
    // The skip link adds a hash to the address, to which Back has to return too.
    await page.locator('.skip').press('Enter');
    await page.locator('main.narrow [name=reason]').fill('Too dear');
    await page.keyboard.press('Enter');
    await page.locator('main:not(.narrow) #done').waitFor();
    expect(page.url().replace(/#.*/, '')).toBe(address);
    await page.goBack();
    await page.locator('#no-step').waitFor();
  });

  it('closes on Escape, which returns the focus, and when the focus leaves it', async () => {
    const page = await openPurchase(true);
    await pageMenu(page).press('Enter');
    await page.keyboard.press('Tab');
    expect(await countOpenMenus(page)).toBe(1);
    await page.keyboard.press('Escape');
    expect(await countOpenMenus(page)).toBe(0);
    await page.keyboard.press('Enter');
    expect(await countOpenMenus(page)).toBe(1);
    await page.locator('.more[open] a').last().press('Tab');
    expect(await countOpenMenus(page)).toBe(0);
  });
});

describeInBrowser('"Select all"', () => {
  it.each([true, false])('ticks the rows of all pages, and each can be unticked (scripts: %s)', async (hasScripts) => {
    const { networkId } = await village.by.coordinator.does('formNetwork', { name: `Hill ${hasScripts}` }, 'networkId');
    const page = await open(`members/${networkId}`, hasScripts);
    const ticks = page.locator('.pick input');
    expect(await ticks.count()).toBe(50);
    await page.getByRole('link', { name: 'Select all' }).click();
    await page.getByRole('link', { name: 'Select none' }).waitFor();
    await ticks.first().uncheck();
    await ticks.last().uncheck();
    await page.locator('.bulk [type=file]').setInputFiles(paper);
    await page.locator('.bulk button').click();
    await page.locator('#done').waitFor();
    expect(await page.getByRole('main').innerText()).toContain('53 members');
  });

  it('keeps an attached file if all rows are on the page', async () => {
    const { networkId } = await village.by.coordinator.does('formNetwork', { name: 'Valley' }, 'networkId');
    const page = await open(`members/${networkId}?others.q=54`, true);
    await page.locator('.bulk [type=file]').setInputFiles(paper);
    await page.getByRole('link', { name: 'Select all' }).click();
    expect(await page.locator('.pick input').isChecked()).toBe(true);
    expect(await flawsOf(page, { width: 1_280 })).toEqual([]);
    await page.keyboard.press('Enter');
    expect(await page.locator('.pick input').isChecked()).toBe(false);
    expect(await page.locator('.bulk [type=file]').inputValue()).toContain(paper.name);
  });
});
