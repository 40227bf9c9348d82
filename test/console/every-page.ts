// Follows all links from a person's home page, and looks at each page that differs from those seen before.
import type { Page } from 'playwright-core';
import { axeFaultsOf, layoutFaultsOf } from './faults';

const widths = [360, 1_280];

/** Each joint action is opened, since their stages differ. Of other things, such as members, one stands for all. */
const patternOf = ({ pathname, searchParams }: URL): string =>
  pathname.replace(/\/(?!purchase_|round_|sale_|asset_|campaign_|consortium_)(\w+?)_[\w%.:-]+/g, '/$1') +
  `?${[...searchParams.keys()].join()}`;

/** Pages with the same kinds of elements at the same kind of address look alike. */
const shapeOf = (address: URL, html: string): string =>
  [
    patternOf(address).replace(/^\/\w+|_\w+/g, ''),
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

async function faultsAt(page: Page, address: URL): Promise<string[]> {
  await page.goto(address.href);
  await page.evaluate(() => {
    for (const folded of document.querySelectorAll<HTMLDetailsElement>('main details:not(.menu)')) folded.open = true;
  });
  const faults: string[] = [];
  for (const width of widths) {
    const found = [...(await layoutFaultsOf(page, width)), ...(await axeFaultsOf(page))];
    faults.push(...found.map((fault) => `at ${width} px: ${fault}`));
  }
  return faults;
}

/**
 * @param page shows the person's home page
 * @param seen the shapes of the pages that were looked at, to which those of this person are added
 */
export async function faultsOfEveryPage(page: Page, seen: Set<string>): Promise<string[]> {
  const home = new URL(page.url());
  const toOpen = new Map([[patternOf(home), home]]);
  const faults: string[] = [];
  // The loop also reaches the addresses that it adds.
  for (const address of toOpen.values()) {
    const answer = await page.request.get(address.href);
    const place = address.pathname + address.search;
    if (!answer.ok()) faults.push(`${place} answers ${answer.status()}`);
    if (!answer.ok() || !answer.headers()['content-type']?.includes('html')) continue;
    const html = await answer.text();
    for (const link of linksIn(html, address, home))
      if (!toOpen.has(patternOf(link))) toOpen.set(patternOf(link), link);
    const shape = shapeOf(address, html);
    if (seen.has(shape)) continue;
    seen.add(shape);
    faults.push(...(await faultsAt(page, address)).map((fault) => `${place} ${fault}`));
  }
  return faults;
}
