import type { Browser, Page } from 'playwright-core';
import { enter } from '../console/browser/chromium';
import { atDemonstration } from './demonstration';

// `npm run slow-phone`: how long a member waits for its price or its basket, on a phone of 360 px with a slow processor over slow 3G, and
// how much of that until the page has arrived: the rest is the phone's own work, and grows with whatever else runs here.

const rounds = 9;
const slow3G = { offline: false, latency: 2_000, downloadThroughput: 400_000 / 8, uploadThroughput: 400_000 / 8 };

interface Watching {
  /** When the price, or the first article, was in a frame, by the page's own clock. */
  seen?: number;
}

/** Asked from outside, a slow processor would be busy with the question longer than with the page. */
function watch(): void {
  const look = (): void => {
    const price = document.querySelector('.figure b, .big b, .stepper')?.getBoundingClientRect();
    requestAnimationFrame(
      price && price.bottom < innerHeight ? () => ((globalThis as Watching).seen = performance.now()) : look,
    );
  };
  look();
}

const median = (times: readonly number[]): string =>
  `${([...times].sort((a, b) => a - b)[times.length >> 1]! / 1_000).toFixed(2)} s`;

async function measure(browser: Browser, member: Page, name: string): Promise<void> {
  const address = member.url();
  const cookies = await member.context().cookies(address);
  const waited = { first: [] as (readonly [number, number])[], again: [] as (readonly [number, number])[] };
  for (let round = 0; round < rounds; round++) {
    const context = await browser.newContext({ viewport: { width: 360, height: 640 } });
    // A browser that has never fetched the style sheet lacks its cookie.
    await context.addCookies(cookies.filter(({ name }) => name !== 'style'));
    await context.addInitScript(watch);
    const page = await context.newPage();
    // The phone's browser runs already: its own start is none of the page's time.
    await page.goto(new URL('/health/live', address).href);
    const cdp = await context.newCDPSession(page);
    await cdp.send('Network.enable');
    await cdp.send('Network.emulateNetworkConditions', slow3G);
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
    for (const visit of ['first', 'again'] as const) {
      await page.goto(address);
      await page.waitForFunction(() => (globalThis as Watching).seen);
      waited[visit].push(
        await page.evaluate(() => {
          const [{ responseEnd }] = performance.getEntriesByType('navigation') as [PerformanceNavigationTiming];
          return [(globalThis as Watching).seen!, responseEnd] as const;
        }),
      );
      await page.waitForLoadState('networkidle');
    }
    await context.close();
  }
  for (const [visit, times] of Object.entries(waited)) {
    const [seen, arrived] = [0, 1].map((which) => median(times.map((time) => time[which]!)));
    process.stdout.write(
      `${name}, ${visit}: ${seen} until it is in view, of which the page took ${arrived} to arrive\n`,
    );
  }
}

void atDemonstration(async (browser, purchase, links) => {
  const buyer = await enter(browser, links['member who has not committed yet']!);
  await buyer.goto(purchase);
  await measure(browser, buyer, 'price');
  const shopper = await enter(browser, links['member who orders from a price list']!);
  await shopper.getByRole('link', { name: 'Fill your basket' }).click();
  await shopper.waitForURL(/\/rounds\//);
  await measure(browser, shopper, 'basket');
});
