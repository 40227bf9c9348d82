import type { Browser } from 'playwright-core';
import { openBrowser } from '../console/browser/chromium';
import { spawnDemo, waitUntilReady, type Ready } from './demo-process';

/** Plays the demonstration, and looks at it with a browser. */
export async function atDemonstration(
  look: (browser: Browser, purchase: string, links: Ready['links']) => Promise<void>,
): Promise<void> {
  const browser = await openBrowser();
  const demo = spawnDemo(['--json']);
  try {
    const ready = await waitUntilReady(demo);
    await look(browser, `${ready.url}/${ready.association}/purchases/${ready.purchases.underway}`, ready.links);
  } finally {
    await browser.close();
    await demo.stop();
  }
}
