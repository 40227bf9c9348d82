// The results on paper, and the way from members' figures to their bills.
import { sum, uniq } from 'es-toolkit';
import { browser, hasBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
import type { Visitor } from './every-page';

const readPage = async ({ open }: Visitor, path: string) => (await open(path)).text();
const findAll = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
const addUp = (amounts: readonly string[]) => sum(amounts.map((amount) => Number(amount.replaceAll(/[,.]/g, ''))));
const benefitLinks = (html: string) => uniq(findAll(html, /href="([^"]*\/benefits\/[^"]*)"/g));

export async function expectResultsOnTwoSheets(officer: Visitor): Promise<void> {
  if (!hasBrowser('printing the results')) return;
  const address = `${officer.home.href}/results`;
  const body = await readPage(officer, address);
  expect(benefitLinks(body)).not.toEqual([]);
  const page = await newPhone(await browser(), { serviceWorkers: 'block' });
  await page.route(address, (route) => route.fulfill({ body, contentType: 'text/html; charset=utf-8' }));
  await page.goto(address);
  const printed = await page.pdf({ format: 'A4' });
  expect(printed.toString('latin1').match(/\/Type \/Page\b/g)?.length).toBeLessThanOrEqual(2);
}

/** For the two members that saved most, the listed bills add up to the amounts that the pages calculate with. */
export async function expectBillsToAddUp(officer: Visitor): Promise<void> {
  for (const member of benefitLinks(await readPage(officer, `${officer.home.href}/results`)).slice(0, 2)) {
    const overview = await readPage(officer, member);
    for (const path of benefitLinks(overview).filter((link) => link.startsWith(`${member}/`))) {
      const html = await readPage(officer, path);
      const facts = (labels: string, page = html) =>
        addUp(findAll(page, new RegExp(`(?:${labels})</dt> <dd>([-\\d,.]+)`, 'g')));
      const bills = addUp(findAll(html.replace(/<tfoot.*/s, ''), /data-label="Amount">([-\d,.]+)/g));
      const stated = path.endsWith('/dues')
        ? Math.abs(facts('joining fees</a>', overview))
        : facts('Billed|Capital contributions') - facts('Credited|Dividends and surplus');
      expect([path, bills]).toEqual([path, stated]);
    }
  }
}
