import type { Page } from 'playwright-core';
import { browser, describeInBrowser } from '../console/browser/browser';
import { enter, newPhone } from '../console/browser/chromium';
import { atDemonstration } from './demonstration';
import { everyPageFrom, faultsOf, type Found } from './every-page';
import { layoutFaultsOf } from '../console/browser/faults';

describeInBrowser('At 360 and 1280 px', () => {
  it('the check finds a page that is too wide, and text on top of other text', async () => {
    const page = await newPhone(await browser());
    await page.setContent('<p>Abebe Oil</p><p style="margin-top:-2em">1,450.00</p><p style="width:400px">Total</p>');
    expect(await layoutFaultsOf(page, 360)).toEqual(['the page is 408 px wide', '"Abebe Oil" overlaps "1,450.00"']);
  });

  it('the check finds the faults of each page that one window shows in turn', async () => {
    const page = await newPhone(await browser());
    const pageWith = (body: string) => `<html lang="en"><title>Money</title><main><h1>Money</h1>${body}</main>`;
    await page.route('**', (route) => route.fulfill({ body: pageWith(''), contentType: 'text/html' }));
    await page.goto('http://127.0.0.1/');
    const faultsWith = (body: string) => faultsOf(page, { place: '/money', status: 200, html: pageWith(body) });
    const pale = '<p style="color:#eee">Total</p>';
    expect(await faultsWith('<input>')).toContain('/money at 360 px: label <input>');
    expect(await faultsWith(pale)).toContain(`/money at 1280 px: color-contrast ${pale}`);
    expect(await faultsWith('<p>Total</p>')).toEqual([]);
  });

  it(
    'no page of the demonstration overflows, has overlapping text, or has a fault by axe',
    async () => {
      const seen = new Set<string>();
      const faults: string[] = [];
      await atDemonstration(async (chromium, _purchase, links) => {
        // The links are followed by one person after the other, so that every run checks the same pages.
        const people: { role: string; page: Page; pages: Found[] }[] = [];
        for (const [role, link] of Object.entries(links)) {
          const page = await enter(chromium, link, { serviceWorkers: 'block' });
          people.push({ role, page, pages: await everyPageFrom(page, seen) });
        }
        const waiting = people.values();
        const check = async () => {
          for (const { role, page, pages } of waiting) {
            for (const one of pages) faults.push(...(await faultsOf(page, one)).map((fault) => `${role}: ${fault}`));
            await page.context().close();
          }
        };
        await Promise.all([check(), check()]);
      });
      expect(faults).toEqual([]);
      expect(seen.size).toBeGreaterThan(50);
    },
    30 * 60_000,
  );
});
