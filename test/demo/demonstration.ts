import type { Browser } from 'playwright-core';
import { openBrowser } from '../console/browser/chromium';
import { playDemo, type Ready } from './demo-process';

/** Plays the demonstration, and looks at it with a browser. */
export async function atDemonstration(
  look: (browser: Browser, purchase: string, links: Ready['links']) => Promise<void>,
): Promise<void> {
  const browser = await openBrowser();
  const { ready, stop } = await playDemo();
  try {
    await look(browser, `${ready.url}/${ready.association}/purchases/${ready.purchases.underway}`, ready.links);
  } finally {
    await browser.close();
    await stop();
  }
}
