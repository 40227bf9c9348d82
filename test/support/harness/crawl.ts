// Follows the console's links.
import { requirePossibleRatios, requireSoundText } from './broken-text';
import type { Browsing } from './sign-in';

/** A page or a download, as the server sent it. */
export interface Crawled {
  readonly path: string;
  readonly linkedFrom: string | undefined;
  readonly status: number;
  readonly isPage: boolean;
  readonly text: string;
}

/** Decides whether a path is opened. It is asked once for each path. */
export type Choice = (path: string) => boolean;

/** Chooses the first paths of each kind. Crawls that share the choice don't repeat each other's pages. */
export function firstOfEachKind(kindOf: (path: string) => string, limitFor = (_kind: string) => 1): Choice {
  const counts = new Map<string, number>();
  return (path) => {
    const kind = kindOf(path);
    const count = counts.get(kind) ?? 0;
    counts.set(kind, count + 1);
    return count < limitFor(kind);
  };
}

/** The links that stay in the page's association and language. */
function linksIn({ path, text }: Crawled): string[] {
  const page = new URL(path, 'http://console');
  const association = `${page.origin}/${page.pathname.split('/')[1]}/`;
  return [...text.matchAll(/<a [^>]*?href="([^"#]*)[^>]*>/g)]
    .filter(([tag]) => !tag.includes(' hreflang'))
    .map(([, href = '']) => new URL(href.replaceAll('&amp;', '&'), page))
    .filter(({ origin, pathname }) => `${origin}${pathname}/`.startsWith(association))
    .map(({ pathname, search }) => pathname + search);
}

/** Opens the first paths, and the chosen ones behind their links. @throws if one of them has broken text */
export async function crawl(open: Browsing, firstPaths: readonly string[], isChosen: Choice): Promise<Crawled[]> {
  const sources = new Map<string, string | undefined>(firstPaths.map((path) => [path, undefined]));
  const crawled: Crawled[] = [];
  // The loop also reaches the paths that it adds.
  for (const [path, linkedFrom] of sources) {
    if (!isChosen(path) && linkedFrom) continue;
    const answer = await open(path);
    const type = answer.headers.get('content-type') ?? '';
    const page = { path, linkedFrom, status: answer.status, isPage: type.includes('html'), text: await answer.text() };
    if (type.startsWith('text/')) requireSoundText(path, page.text);
    if (page.isPage) requirePossibleRatios(path, page.text);
    crawled.push(page);
    for (const link of linksIn(page)) if (!sources.has(link)) sources.set(link, path);
  }
  return crawled;
}
