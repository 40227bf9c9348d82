import type { Browser, Page } from 'playwright-core';
import { enter } from '../console/browser/chromium';
import { atDemonstration } from './demonstration';

// `npm run slow-phone` measures how long a member waits for its price or its basket, on a phone of 360 px with a slow
// processor over slow 3G. It also prints how much of that time the page took to arrive. The rest is the phone's own
// work, which grows with whatever else runs on this machine.

const rounds = 9;
const slow3G = { offline: false, latency: 2_000, downloadThroughput: 400_000 / 8, uploadThroughput: 400_000 / 8 };

interface Watching {
  /** When the price, or the button that orders the basket, was in a frame, by the page's own clock. */
  seen?: number;
}

/** The milliseconds from the start of a visit until its price was in view, and until its HTML had arrived. */
interface Timing {
  readonly seen: number;
  readonly arrived: number;
}

/**
 * Runs in the page, and notes when the first element with this selector is in view. Polling from outside would keep the slow processor
 * busier than the page does.
 */
function watch(selector: string): void {
  const noteTime = (): void => {
    (globalThis as Watching).seen = performance.now();
  };
  const look = (): void => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    const isInView = box !== undefined && box.height > 0 && box.bottom < innerHeight;
    requestAnimationFrame(isInView ? noteTime : look);
  };
  look();
}

function formatMedian(milliseconds: readonly number[]): string {
  const sorted = milliseconds.toSorted((a, b) => a - b);
  const median = sorted[Math.floor(sorted.length / 2)]!;
  return `${(median / 1_000).toFixed(2)} s`;
}

async function measure(browser: Browser, member: Page, name: string, selector: string): Promise<void> {
  const address = member.url();
  const cookies = await member.context().cookies(address);
  const waited = { first: [] as Timing[], again: [] as Timing[] };
  for (let round = 0; round < rounds; round++) {
    const context = await browser.newContext({ viewport: { width: 360, height: 640 } });
    // A browser that has never fetched the style sheet lacks its cookie.
    await context.addCookies(cookies.filter(({ name }) => name !== 'style'));
    // Long enough for a busy machine.
    context.setDefaultTimeout(120_000);
    await context.addInitScript(watch, selector);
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
          return { seen: (globalThis as Watching).seen!, arrived: responseEnd };
        }),
      );
      await page.waitForLoadState('networkidle');
    }
    await context.close();
  }
  for (const [visit, times] of Object.entries(waited)) {
    const seen = formatMedian(times.map((timing) => timing.seen));
    const arrived = formatMedian(times.map((timing) => timing.arrived));
    process.stdout.write(
      `${name}, ${visit}: ${seen} until it is in view, of which the page took ${arrived} to arrive\n`,
    );
  }
}

void atDemonstration(async (browser, purchase, links) => {
  const buyer = await enter(browser, links['member who has not committed yet']!);
  await buyer.goto(purchase);
  await measure(browser, buyer, 'price', '.figure b, .big b');
  const shopper = await enter(browser, links['member who orders from a price list']!);
  await shopper.getByRole('listitem').filter({ hasText: 'Fill your basket' }).getByRole('link').click();
  await shopper.waitForURL(/\/rounds\//);
  // The page begins with the member's last basket, and a button that orders it again.
  await measure(browser, shopper, 'basket', 'main button');
});
