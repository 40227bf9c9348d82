import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';

const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];
const folders = (process.env['PATH'] ?? '').split(delimiter);
const places = [
  ...folders.flatMap((folder) => names.map((name) => join(folder, name))),
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  chromium.executablePath(),
];
/** Chromium or Chrome as this machine has it. */
export const executablePath = places.find((place) => existsSync(place));

export const openBrowser = (): Promise<Browser> => chromium.launch({ executablePath: executablePath! });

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
