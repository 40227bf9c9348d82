import { browser, describeInBrowser } from './browser';
import { enter, newPhone } from './chromium';
import { atDemonstration } from './demonstration';
import { faultsOfEveryPage } from './every-page';
import { layoutFaultsOf } from './faults';

describeInBrowser('At 360 and 1280 px', () => {
  it('the check finds a page that is too wide, and text on top of other text', async () => {
    const page = await newPhone(await browser());
    await page.setContent('<p>Abebe Oil</p><p style="margin-top:-2em">1,450.00</p><p style="width:400px">Total</p>');
    expect(await layoutFaultsOf(page, 360)).toEqual(['the page is 408 px wide', '"Abebe Oil" overlaps "1,450.00"']);
  });

  it(
    'no page of the demonstration overflows, has overlapping text, or has a fault by axe',
    async () => {
      const seen = new Set<string>();
      const faults: string[] = [];
      await atDemonstration(async (chromium, _purchase, links) => {
        for (const [role, link] of Object.entries(links)) {
          const page = await enter(chromium, link, { serviceWorkers: 'block' });
          faults.push(...(await faultsOfEveryPage(page, seen)).map((fault) => `${role}: ${fault}`));
          await page.context().close();
        }
      });
      expect(faults).toEqual([]);
      expect(seen.size).toBeGreaterThan(50);
    },
    30 * 60_000,
  );
});
