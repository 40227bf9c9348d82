import { existsSync } from 'node:fs';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { listBrowserPlaces } from './browser-places';

/** Chromium, Chrome or Edge as this machine has it. */
const installed = [...listBrowserPlaces(process.env), chromium.executablePath()].filter(existsSync);
export const executablePath = installed[0];

/** The headless shell shows no notifications, and calls every page installable. */
export const wholeBrowserPath = installed.find((path) => !path.includes('headless'));

/** No page needs a graphics card, and emulating one takes time. */
const args = ['--disable-gpu', '--disable-software-rasterizer'];

export const openBrowser = (): Promise<Browser> => chromium.launch({ executablePath: executablePath!, args });

/** A phone with cookies and storage of its own. */
export async function newPhone(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 }, ...options });
  // Long enough for a slow machine: no test measures time.
  context.setDefaultTimeout(120_000);
  return context.newPage();
}

/** Opens a phone for whoever has the link, and signs in with it. */
export async function enter(browser: Browser, link: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await newPhone(browser, options);
  await page.goto(link);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.waitForURL(/\/[a-z]+$/);
  return page;
}
