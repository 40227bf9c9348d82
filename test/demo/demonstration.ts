import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Browser } from 'playwright-core';
import { openBrowser } from '../console/browser/chromium';

interface Demonstration {
  readonly url: string;
  readonly association: string;
  readonly purchases: { readonly underway: string };
  readonly links: Readonly<Record<string, string>>;
}

/** Plays the demonstration, and looks at it with a browser. */
export async function atDemonstration(
  look: (browser: Browser, purchase: string, links: Demonstration['links']) => Promise<void>,
): Promise<void> {
  const demo = spawn(process.execPath, ['dist/apps/demo/src/main.js', '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const browser = await openBrowser();
  try {
    const [line] = (await once(createInterface({ input: demo.stdout }), 'line')) as [string];
    const { url, association, purchases, links } = JSON.parse(line) as Demonstration;
    await look(browser, `${url}/${association}/purchases/${purchases.underway}`, links);
  } finally {
    await browser.close();
    demo.kill();
  }
}
