// Follows all links from a person's home page, and looks at each page that differs from those seen before.
import type { Page } from 'playwright-core';
import { axeFaultsOf, layoutFaultsOf } from '../console/browser/faults';

const widths = [360, 1_280];

/** A page as the server sent it. */
export interface Found {
  readonly place: string;
  readonly status: number;
  /** The page that links to it. */
  readonly from?: string;
  /** Only of the first page of each shape. */
  readonly html?: string;
}

/** Each joint action is opened, since their stages differ. Of other things, such as members, one stands for all. */
const patternOf = ({ pathname, searchParams }: URL): string =>
  pathname.replace(/\/(?!purchase_|round_|sale_|asset_|campaign_|consortium_)(\w+?)_[\w%.:-]+/g, '/$1') +
  `?${[...searchParams.keys()].join()}`;

/** Pages with the same kinds of elements at the same kind of path look alike, however their rows are ordered. */
const shapeOf = (address: URL, html: string): string =>
  [
    patternOf(address).replace(/^\/\w+|_\w+|\/\d+|\?.*/g, ''),
    ...new Set(html.slice(html.indexOf('<main')).match(/<\w+| class="[^"]*"/g)),
  ]
    .sort()
    .join();

function linksIn(html: string, address: URL, home: URL): URL[] {
  return [...html.matchAll(/<a [^>]*?href="([^"#]*)[^>]*>/g)]
    .filter(([tag]) => !/ (download|hreflang)\b/.test(tag))
    .map(([, href]) => new URL(href!.replaceAll('&amp;', '&'), address))
    .filter(({ origin, pathname }) => origin === home.origin && `${pathname}/`.startsWith(`${home.pathname}/`));
}

/**
 * @param page shows the person's home page
 * @param seen the shapes of the pages that were found before, to which those of this person are added
 */
export async function everyPageFrom(page: Page, seen: Set<string>): Promise<Found[]> {
  const home = new URL(page.url());
  const toOpen = new Map([[patternOf(home), { address: home, from: '' }]]);
  const found: Found[] = [];
  // The loop also reaches the addresses that it adds.
  for (const { address, from } of toOpen.values()) {
    const answer = await page.request.get(address.href);
    const html = answer.ok() && answer.headers()['content-type']?.includes('html') ? await answer.text() : '';
    for (const link of linksIn(html, address, home))
      if (!toOpen.has(patternOf(link))) toOpen.set(patternOf(link), { address: link, from: address.pathname });
    const shape = html && shapeOf(address, html);
    const isNew = shape !== '' && !seen.has(shape);
    if (isNew) seen.add(shape);
    found.push({ place: address.pathname + address.search, from, status: answer.status(), ...(isNew && { html }) });
  }
  return found;
}

/**
 * Shows a page with everything unfolded, in the window that is open: starting axe in a new one takes longer than the
 * check. The script is left out, since it changes nothing at first and its timers would run on into the next page.
 */
async function show(page: Page, place: string, html: string): Promise<void> {
  await page.evaluate((path) => history.replaceState(null, '', path), place);
  await page.setContent(html.replace(/<script [^>]*><\/script>/, ''));
  await page.evaluate(() => {
    for (const folded of document.querySelectorAll<HTMLDetailsElement>('main details:not(.menu)')) folded.open = true;
  });
}

export async function faultsOf(page: Page, { place, from, status, html }: Found): Promise<string[]> {
  if (status >= 400) return [`${place} answers ${status}, and ${from} links to it`];
  if (!html) return [];
  await show(page, place, html);
  const faults: string[] = [];
  for (const width of widths) {
    const found = [...(await layoutFaultsOf(page, width)), ...(await axeFaultsOf(page))];
    faults.push(...found.map((fault) => `${place} at ${width} px: ${fault}`));
  }
  return faults;
}
