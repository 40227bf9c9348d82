import { existsSync } from 'node:fs';
import { once } from 'es-toolkit';
import { chromium, type Browser, type BrowserContextOptions, type Locator, type Page } from 'playwright-core';
import { listBrowserPlaces } from './browser-places';

/** Chromium, Chrome or Edge as this machine has it. */
const installed = [...listBrowserPlaces(process.env), chromium.executablePath()].filter(existsSync);
export const executablePath = installed[0];

/** The headless shell shows no notifications, and calls every page installable. */
export const wholeBrowserPath = installed.find((path) => !path.includes('headless'));

/** No page needs a graphics card, and emulating one takes time. */
const args = ['--disable-gpu', '--disable-software-rasterizer'];

export const openBrowser = (): Promise<Browser> => chromium.launch({ executablePath: executablePath!, args });

/**
 * Playwright ends a click as soon as the next page begins to arrive. On a busy machine, a test would then read or
 * measure half of that page. So each `click` and `press` of a locator waits until the page has loaded.
 */
const waitForWholePages = once((anyLocator: Locator) => {
  const locators = Object.getPrototypeOf(anyLocator) as Record<
    'click' | 'press',
    (...input: unknown[]) => Promise<void>
  >;
  for (const name of ['click', 'press'] as const) {
    const act = locators[name];
    locators[name] = async function (this: Locator, ...input) {
      await act.apply(this, input);
      await this.page().waitForLoadState();
    };
  }
});

/** A phone with cookies and storage of its own. */
export async function newPhone(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 }, ...options });
  // Long enough for a slow machine: no test measures time.
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  waitForWholePages(page.locator('html'));
  return page;
}

/** Opens a phone for whoever has the link, and signs in with it. */
export async function enter(browser: Browser, link: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await newPhone(browser, options);
  await page.goto(link);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.waitForURL(/\/[a-z]+$/);
  return page;
}
