// The results on paper, and the way from members' figures to their bills.
import { sum, uniq } from 'es-toolkit';
import { browser, hasBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
import type { Visitor } from './every-page';

const readPage = async ({ open }: Visitor, path: string) => (await open(path)).text();
/** The first group of each match. */
const findAll = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
/** Adds amounts such as "1,234.50" in minor units. */
const addUp = (amounts: readonly string[]) => sum(amounts.map((amount) => Number(amount.replaceAll(/[,.]/g, ''))));
const inMinorUnits = ({ amount }: { amount: string }) => addUp([amount]);
const benefitLinks = (html: string) => uniq(findAll(html, /href="([^"]*\/benefits\/[^"]*)"/g));

export async function expectResultsOnTwoSheets(officer: Visitor): Promise<void> {
  if (!hasBrowser('printing the results')) return;
  const page = await newPhone(await browser(), { serviceWorkers: 'block' });
  for (const path of ['results', 'results/members']) {
    const address = `${officer.home.href}/${path}`;
    const body = await readPage(officer, address);
    expect(benefitLinks(body).length > 0).toBe(path === 'results/members');
    await page.route(address, (route) => route.fulfill({ body, contentType: 'text/html; charset=utf-8' }));
    await page.goto(address);
    const printed = await page.pdf({ format: 'A4' });
    expect(printed.toString('latin1').match(/\/Type \/Page\b/g)?.length).toBeLessThanOrEqual(2);
  }
}

const headings = ['billed', 'earned', 'invested', 'dividends', 'dues'] as const;
type Account = Record<(typeof headings)[number], { amount: string }>;
interface Results {
  readonly total: { readonly account: Account };
  readonly byAction: readonly { readonly action: { readonly id: string }; readonly account: Account }[];
}
type Ask = (query: string) => Promise<{ readonly data?: Record<string, Results> }>;

function resultsQuery(enterpriseId: string | undefined): string {
  const period = 'periodStartsAt: "2015-01-01T00:00:00Z", periodEndsAt: "2035-01-01T00:00:00Z"';
  const account = `account { ${headings.map((heading) => `${heading} { amount }`).join(' ')} }`;
  return `{ results(enterpriseId: "${enterpriseId}", ${period}) { total { ${account} } byAction { action { id } ${account} } } }`;
}

/** The sum of the rows in the table of one heading. */
function addUpBills(html: string, heading: string): number {
  const [rows = ''] = findAll(html, new RegExp(`id="${heading}"((?:(?!</section>|<tfoot).)*)`, 'gs'));
  return addUp(findAll(rows, /data-label="Amount">([-\d,.]+)/g));
}

/** For the two members that saved most, the listed bills add up to the amounts in their results. */
export async function expectBillsToAddUp(officer: Visitor, ask: Ask): Promise<void> {
  for (const member of benefitLinks(await readPage(officer, `${officer.home.href}/results/members`)).slice(0, 2)) {
    const results = (await ask(resultsQuery(member.split('/').at(-1)))).data?.['results'];
    const overview = await readPage(officer, member);
    for (const path of benefitLinks(overview).filter((link) => link.startsWith(`${member}/`))) {
      const html = await readPage(officer, path);
      const isDues = path.endsWith('/dues');
      const row = isDues ? results?.total : results?.byAction.find(({ action }) => path.endsWith(action.id));
      // Dues have a page of their own. The page of a joint action has all other headings.
      const shownHeadings = headings.filter((name) => (isDues ? name === 'dues' : name !== 'dues'));
      for (const heading of shownHeadings)
        expect([path, heading, addUpBills(html, heading)]).toEqual([
          path,
          heading,
          row && inMinorUnits(row.account[heading]),
        ]);
    }
  }
}
