// Follows all links from people's home pages, and looks at samples of each kind of page.
import { maxBy, orderBy, partition, uniq } from 'es-toolkit';
import type { Page } from 'playwright-core';
import { styleCookie } from '../../apps/console/src/look/assets';
import { crawl, firstOfEachKind, type Crawled } from '../support/harness/crawl';
import { enterWith } from '../support/harness/sign-in';
import { axeFaultsOf, layoutFaultsOf } from '../console/browser/faults';
import { greatestHeight, heightWithEightRows, isFirstPage } from '../console/driver/clutter';

/** A page as the server sent it. */
export interface Found {
  readonly place: string;
  readonly html: string;
}

/** Somebody who is signed in to the pages. */
export interface Visitor {
  readonly home: URL;
  readonly open: (path: string) => Promise<Response>;
  /** The paths that the crawl opens for this person. Absent for all. */
  readonly interest?: RegExp;
}

/** A page or a download, with the means to open further addresses as the same person. */
export type Opened = Crawled & Pick<Visitor, 'open'>;

/** Signs in with a link, which works only once. */
export async function visitWith(link: string): Promise<Visitor> {
  const { origin } = new URL(link);
  const { headers } = await enterWith({ url: origin }, link.split('/').at(-1)!);
  // With the second cookie, pages link to their style sheet and don't contain it.
  const cookie = [...headers.getSetCookie(), styleCookie].map((line) => line.split(';')[0]).join('; ');
  return {
    home: new URL(headers.get('location')!, origin),
    open: (path) =>
      fetch(new URL(path, origin), { headers: { cookie, 'accept-language': 'en-US', 'accept-encoding': 'identity' } }),
  };
}

/** Matches the path of a joint action's main page. */
const jointAction = /\/(purchase|round|sale|asset|campaign|recorded|consortium)_\w+$/;

export const withoutIds = (path: string): string => path.replace(/\/(\w+?)_[\w%.:-]+|\/\d+/g, '/$1');

const withoutAssociation = (path: string): string => path.replace(/^\/\w+/, '');

/**
 * Of all paths with the same pattern, only one is opened. The main page of each joint action has a pattern of its own,
 * since their stages differ. Other paths share one if they agree in all but ids, and in the name of their last
 * parameter and their download, or in the form that they open.
 */
function patternOf(path: string): string {
  const { pathname, searchParams, search } = new URL(path, 'http://console');
  if (!search && jointAction.test(pathname)) return pathname;
  if (searchParams.has('form')) return `${withoutIds(pathname)}?form=${searchParams.get('form')}`;
  return `${withoutIds(pathname)}?${[...searchParams.keys()].at(-1)} ${searchParams.get('download')}`;
}

/** The kinds of elements that a page has. */
export const elementsOf = ({ html }: Found): string[] =>
  uniq(html.slice(html.indexOf('<main')).match(/<\w+| class="[^"]*"/g) ?? []);

/** The kind of a page, and the kinds of elements that it has. */
const partsOf = (page: Found): string[] => [
  withoutAssociation(withoutIds(page.place.split('?')[0]!)),
  ...elementsOf(page),
];

/**
 * Chooses the page with the most kinds of elements for each kind of page, and any page with an element that those lack.
 * @param listParts what the samples must have between them
 */
export function chooseSamples(pages: readonly Found[], listParts = partsOf): Found[] {
  const seen = new Set<string>();
  const withParts = pages.map((page) => ({ page, parts: listParts(page) }));
  const samples: Found[] = [];
  for (const { page, parts } of orderBy(withParts, [({ parts }) => parts.length], ['desc'])) {
    if (parts.every((part) => seen.has(part))) continue;
    for (const part of parts) seen.add(part);
    samples.push(page);
  }
  return samples;
}

/**
 * The pages and downloads that these people reach, and the links that lead to an error.
 * @param isThorough whether each association opens the addresses with a query again
 */
export async function findPages(visitors: readonly Visitor[], isThorough: boolean) {
  const crawled: Opened[] = [];
  // An address with a query, such as a sorted list or a download, is opened only by the first person who finds its link.
  const isNewVariant = firstOfEachKind((path) => (isThorough ? patternOf(path) : withoutAssociation(patternOf(path))));
  for (const { home, open, interest } of visitors) {
    const isNewPage = firstOfEachKind(patternOf);
    // Workbooks have the same cells as the CSV file.
    const isChosen = (path: string): boolean => {
      if (path.includes('=xlsx') || interest?.test(path) === false) return false;
      return path.includes('?') ? isNewVariant(path) : isNewPage(path);
    };
    for (const answer of await crawl(open, [home.pathname], isChosen)) crawled.push({ ...answer, open });
  }
  const [answered, failed] = partition(crawled, ({ status }) => status === 200);
  return {
    opened: answered,
    pages: answered.filter(({ isPage }) => isPage).map(({ path, text }): Found => ({ place: path, html: text })),
    downloads: answered.filter(({ isPage }) => !isPage).map(({ path }) => path),
    brokenLinks: failed.map(
      ({ path, status, linkedFrom }) => `${path} answers ${status}, and ${linkedFrom} links to it`,
    ),
  };
}

const withoutScript = (html: string): string => html.replace(/<script [^>]*><\/script>/, '');

/**
 * Shows a page with everything unfolded, in the window that is open: starting axe in a new one takes longer than the
 * check. The script is left out, since it changes nothing at first and its timers would run on into the next page.
 */
async function show(page: Page, place: string, html: string): Promise<void> {
  await page.evaluate((path) => history.replaceState(null, '', path), place);
  await page.setContent(withoutScript(html));
  await page.evaluate(() => {
    for (const folded of document.querySelectorAll<HTMLDetailsElement>('main details:not(.menu)')) folded.open = true;
  });
}

/** Lists the first pages of joint actions that are too long on a laptop. */
export async function findLongPages(page: Page, pages: readonly Found[]): Promise<string[]> {
  const longPages: string[] = [];
  await page.setViewportSize({ width: 1_280, height: 800 });
  for (const { place, html } of pages.filter((found) => isFirstPage(found.place))) {
    await page.setContent(withoutScript(html));
    const height = await page.evaluate(heightWithEightRows);
    if (height > greatestHeight) longPages.push(`${place} is ${height} px long`);
  }
  return longPages;
}

/** Runs in the browser. Keeps two rows of each shape in a list, since axe would find the same in all the others. */
function removeRepeatedRows(): void {
  for (const list of document.querySelectorAll('tbody, ul, ol, select, datalist')) {
    const shapes: string[] = [];
    for (const row of Array.from(list.children)) {
      const shape = row.outerHTML.match(/<\w+| class="[^"]*"/g)!.join();
      if (shapes.filter((earlier) => earlier === shape).length === 2) row.remove();
      else shapes.push(shape);
    }
  }
}

/**
 * Checks the layout on a laptop and on a phone. axe takes most of the time, so it looks only at the one that shows more text.
 * On a home page it looks at both, since their frames differ.
 */
export async function faultsOf(page: Page, { place, html }: Found, usesAxe = true): Promise<string[]> {
  const locate = (width: number, faults: string[]) => faults.map((fault) => `${place} at ${width} px: ${fault}`);
  const faults: string[] = [];
  const windows = [];
  await show(page, place, html);
  for (const width of [360, 1_280]) {
    faults.push(...locate(width, await layoutFaultsOf(page, width)));
    const letters = await page.evaluate(() => document.querySelector('main')?.innerText.replace(/\s/g, '').length ?? 0);
    windows.push({ size: page.viewportSize()!, letters });
  }
  if (!usesAxe) return faults;
  await page.evaluate(removeRepeatedRows);
  const isHome = /^\/\w+$/.test(place);
  for (const { size } of isHome ? windows : [maxBy(windows, ({ letters }) => letters)!]) {
    await page.setViewportSize(size);
    faults.push(...locate(size.width, await axeFaultsOf(page)));
  }
  return faults;
}
