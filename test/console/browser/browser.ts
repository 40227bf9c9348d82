// Chromium, for what HTTP can't show: scripts, layout, printing and axe. It starts when a spec first needs it.
import { readFileSync } from 'node:fs';
import type { Browser, BrowserContextOptions, Page as BrowserPage } from 'playwright-core';
import { requireSoundText } from '../../support/harness/broken-text';
import { caughtUp } from '../../support/harness/caught-up';
import { reportMissing } from '../../support/harness/missing';
import { executablePath, newPhone, openBrowser } from './chromium';
import type { Page } from '../driver';
import { axeFaultsOf } from './faults';
import { HttpPage } from '../driver/http-page';

let started: Promise<Browser> | undefined;

/** The browser of this spec file. Its phones are closed after each test. */
export const browser = (): Promise<Browser> => (started ??= openBrowser());

/** Phones that `lookAt` has used in this test. A new one costs half as much as a check with axe. */
const idlePhones: BrowserPage[] = [];

afterEach(async () => {
  idlePhones.length = 0;
  for (const phone of (await started)?.contexts() ?? []) await phone.close();
});
afterAll(async () => (await started)?.close());

/** Whether this machine has a browser. If not, it prints what is skipped, or fails in CI. */
export function hasBrowser(skipped: string): boolean {
  const remedy = 'install Chromium or Chrome, or run: npx playwright-core install --with-deps chromium';
  if (!executablePath) reportMissing('chromium', `${skipped} (${remedy})`);
  return executablePath !== undefined;
}

/** Tests that need a browser. On a machine without one, they are skipped and say so. */
export function describeInBrowser(title: string, tests: () => void): void {
  // oxlint-disable-next-line jointly/no-silenced-test -- a machine without a browser can't open pages, and has just said so
  (hasBrowser(title) ? describe : describe.skip)(title, tests);
}

/** Gives a phone the cookies of this page, so that the same person is signed in. */
async function copyCookies(page: HttpPage, phone: BrowserPage): Promise<void> {
  const domain = new URL(page.url()).hostname;
  const cookies = page.cookies.getCookiesSync(page.url(), { allPaths: true });
  await phone.context().clearCookies();
  await phone
    .context()
    .addCookies(cookies.map(({ key, value, path, httpOnly }) => ({ name: key, value, path, httpOnly, domain })));
}

/** Opens a phone in Chromium for the person who is signed in on this page. */
export async function openPhoneLike(page: HttpPage, options: BrowserContextOptions = {}): Promise<BrowserPage> {
  const phone = await newPhone(await browser(), { serviceWorkers: 'block', ...options });
  await copyCookies(page, phone);
  return phone;
}

/**
 * Opens the address of a page in a browser with scripts, as the same person, until the test ends. On a machine without a
 * browser, the test goes on over HTTP.
 */
export async function withScript(page: Page): Promise<Page> {
  if (!(page instanceof HttpPage) || !hasBrowser(`the script of ${page.url()}`)) return page;
  const phone = await openPhoneLike(page);
  await caughtUp({ url: new URL(page.url()).origin });
  await phone.goto(page.url());
  return phone;
}

/** Shows a page in a browser just as it is, with what was unfolded, and lets `look` measure it. */
export async function lookAt<Seen>(page: Page, look: (shown: BrowserPage) => Promise<Seen>): Promise<Seen | undefined> {
  if (!(page instanceof HttpPage)) return look(page as BrowserPage);
  if (!hasBrowser(`the look of ${page.url()}`)) return undefined;
  const phone = idlePhones.pop() ?? (await newPhone(await browser(), { serviceWorkers: 'block' }));
  const size = phone.viewportSize()!;
  await copyCookies(page, phone);
  const body = await page.content();
  await phone.route('**', (route) => route.fulfill({ body, contentType: 'text/html; charset=utf-8' }), { times: 1 });
  await phone.goto(page.url());
  const seen = await look(phone);
  await phone.setViewportSize(size);
  await phone.emulateMedia({ media: null });
  idlePhones.push(phone);
  return seen;
}

/** Lists the accessibility faults that axe finds. The window is very tall, so that a sticky footer covers nothing. */
export async function flawsOf(page: Page, { rules = {}, width = 360 } = {}): Promise<string[]> {
  const violations = await lookAt(page, async (shown) => {
    const size = shown.viewportSize()!;
    await shown.setViewportSize({ width, height: 4_000 });
    const faults = await axeFaultsOf(shown, rules);
    await shown.setViewportSize(size);
    return faults;
  });
  return (violations ?? []).map((fault) => `${new URL(page.url()).pathname}: ${fault}`);
}

/** Expects that the page prints on one sheet of A5, and therefore also on one of A4. */
export const isOnOnePage = (page: Page): Promise<void> =>
  lookAt(page, async (shown) => {
    const printed = await shown.pdf({ format: 'A5', margin: { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' } });
    expect(printed.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  });

/** Clicks a link to a file, and returns the file. */
export async function download(
  page: Page,
  name: string,
  within: Pick<Page, 'getByRole' | 'locator'> = page,
): Promise<{ name: string; text: string }> {
  const links = page.getByRole('link', { name, includeHidden: true });
  // A page's own download comes after those of its tables.
  const link = within.getByRole('link', { name, includeHidden: true }).last();
  const menu = within.locator('details:not([open])', { has: links }).locator('summary').last();
  if ((await menu.count()) > 0) await menu.click();
  if (page instanceof HttpPage) {
    const answer = await page.fetch(new URL((await link.getAttribute('href'))!, page.url()));
    const disposition = decodeURIComponent(answer.headers.get('content-disposition') ?? '');
    const [, sentName] = /filename\*=UTF-8''([^;]+)/.exec(disposition) ?? /filename="([^"]+)/.exec(disposition) ?? [];
    const text = await answer.text();
    if (answer.headers.get('content-type')?.startsWith('text/')) requireSoundText(answer.url, text);
    return { name: sentName ?? (await link.getAttribute('download'))!, text };
  }
  const [file] = await Promise.all([(page as BrowserPage).waitForEvent('download'), link.click()]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
}
