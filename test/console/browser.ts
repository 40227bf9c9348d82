import { existsSync, readFileSync } from 'node:fs';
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
const executablePath = places.find((place) => existsSync(place));

export const openBrowser = (): Promise<Browser> => chromium.launch({ executablePath: executablePath! });

/** Tests of pages. On a machine without a browser they are skipped and say so. */
export function describePages(title: string, tests: () => void): void {
  if (executablePath) return describe(title, tests);
  const missing = 'no Chromium or Chrome found; install one, or run: npx playwright-core install --with-deps chromium';
  process.stderr.write(`Skipped: ${title} (${missing})\n`);
  // oxlint-disable-next-line jointly/no-silenced-test -- a machine without a browser can't open pages, and has just said so
  describe.skip(title, tests);
}

const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

interface Axe {
  run(options: object): Promise<{ violations: { id: string; nodes: { html: string }[] }[] }>;
}

/** What axe finds hard to use on a page, in a window as tall as the page: what sticks to its foot would cover something. */
export async function flawsOf(page: Page, rules: object = {}): Promise<string[]> {
  const size = page.viewportSize()!;
  await page.setViewportSize({ ...size, height: 4_000 });
  await page.evaluate(axe);
  const run = (options: object) => (globalThis as unknown as { axe: Axe }).axe.run(options);
  const { violations } = await page.evaluate(run, rules);
  await page.setViewportSize(size);
  return violations.map(({ id, nodes }) => `${new URL(page.url()).pathname}: ${id} ${nodes[0]!.html}`);
}

/** Opens a browser of their own for whoever has the link, and signs in with it. */
export async function enter(browser: Browser, link: string, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 }, ...options });
  // Long enough for a slow machine: no test measures time.
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  await page.goto(link);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.waitForURL(/\/[a-z]+$/);
  return page;
}

/** Printed on A5, and so on A4. */
export async function isOnOnePage(page: Page): Promise<void> {
  const printed = await page.pdf({ format: 'A5', margin: { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' } });
  expect(printed.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
}

export const paper = { name: 'paper.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7 a paper') };

/** Fills the fields of a form, each by what it is called, and sends it; unfolds it first where it is folded away. */
export async function send(page: Page, button: string, fields: Record<string, string> = {}): Promise<void> {
  const pressed = page.getByRole('button', { name: button, exact: true, includeHidden: true }).first();
  const form = page.locator('form', { has: pressed }).first();
  const folded = page.locator('details:not([open])', { has: form }).locator('summary');
  if ((await folded.count()) > 0) await folded.first().click();
  for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).first().fill(value);
  for (const file of await form.locator('input[type=file][required]').all()) await file.setInputFiles(paper);
  expect(await form.locator('input:invalid').evaluateAll((all) => all.map((one) => one.outerHTML))).toEqual([]);
  await Promise.all([page.waitForEvent('load'), pressed.click()]);
  expect(await page.getByRole('alert').allTextContents()).toEqual([]);
}
