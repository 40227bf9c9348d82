// Mistypes each part of the path and each parameter of every kind of address that the crawl has opened.
import { partition, uniqBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { routes, type Address } from '@jointly/console-contract';
import { drawValues } from '../support/harness/draw';
import { findBrokenText } from '../support/harness/broken-text';
import { withoutIds, type Opened } from './every-page';

interface Attempt {
  readonly path: string;
  /** Set if the answer must not be a success. */
  readonly isPlainlyWrong?: boolean;
}

const oddTexts = fc.oneof(
  fc.constantFrom(
    '-1',
    '0',
    '1.5',
    '1e21',
    '99999999999',
    ' ',
    'constructor',
    '__proto__',
    '\0',
    'é’%',
    'W10',
    'Wy0xXQ',
  ),
  fc.string({ minLength: 1 }),
);
const unreadableDays = fc.constantFrom('2026-02-30', '2026-13-01', '2026-03-0', '20266-01-01', 'soon', '0000-01-01');
const farDays = ['0001-01-01', '9999-12-31', '0226-03-01', '2022-01-01', '2926-03-01', '9999-12-30'];
const dayNames = ['from', 'until', 'to', 'day', 'at'];

/** The routes that no page of an association links to. */
const publicPaths = [
  ...Object.values<readonly Address[]>(routes).flatMap((addresses) => addresses.map(({ url }) => url)),
  ...['/evidence/:address', '/calendar/:file', '/marks/:code'],
].map((url) => url.replace(/:\w+|\*/g, 'x'));

let seed = 0;
const draw = <Value>(values: fc.Arbitrary<Value>): Value => drawValues(values, ++seed, 1)[0]!;

const parse = (path: string) => new URL(path, 'http://console');
const kindOf = (path: string) => withoutIds(parse(path).pathname).replace(/^\/\w+\//, '');

function withValues(path: string, values: Record<string, string>): string {
  const address = parse(path);
  for (const [name, value] of Object.entries(values)) address.searchParams.set(name, value);
  return address.pathname + address.search;
}

function mistypePath(path: string): Attempt[] {
  const { pathname, search } = parse(path);
  const parts = pathname.split('/').slice(1);
  return [...parts, ''].flatMap((part, index) => {
    const isId = /^[a-z]+_[\da-f]{32}/.test(part);
    const texts = [`${part}x.`, encodeURIComponent(`${part}~${draw(oddTexts)}`), ...(isId ? [part.slice(0, -1)] : [])];
    return texts.map((text) => ({
      path: `/${parts.toSpliced(index, 1, text).join('/')}${search}`,
      isPlainlyWrong: isId,
    }));
  });
}

function mistypeDay(path: string, name: string): Attempt[] {
  const swapped = { path: withValues(path, { from: '2026-03-01', [name]: '2026-01-31' }), isPlainlyWrong: true };
  return [
    { path: withValues(path, { [name]: draw(unreadableDays) }), isPlainlyWrong: true },
    ...farDays.map((day) => ({ path: withValues(path, { [name]: day }) })),
    ...(name === 'until' || name === 'to' ? [swapped] : []),
  ];
}

function mistypeParameter(path: string, name: string): Attempt[] {
  if (dayNames.includes(name)) return mistypeDay(path, name);
  const value = parse(path).searchParams.get(name);
  const texts = [value ? `${value}.` : 'long '.repeat(50), draw(oddTexts), ...(value ? [value.slice(0, -1)] : [])];
  return texts.map((text) => ({ path: withValues(path, { [name]: text }) }));
}

/** The parameters of the address, those that the page's own forms put into it, and the cursor of a list. */
function listParameters(path: string, html: string): string[] {
  const forms = html.slice(html.indexOf('<main')).match(/<form(?![^>]*method="post").*?<\/form>/gs) ?? [];
  const fields = forms.join().match(/(?<= name=")[^"]+/g) ?? [];
  return [...parse(path).searchParams.keys(), ...fields, ...(html.includes('<table') ? ['after'] : [])];
}

async function findFault(open: Opened['open'], { path, isPlainlyWrong }: Attempt): Promise<string | undefined> {
  const answer = await open(path);
  const brokenText = findBrokenText(await answer.text());
  if (answer.status >= 500 || (isPlainlyWrong && answer.ok)) return `${path} answers ${answer.status}`;
  return brokenText && `${path} shows ${brokenText}`;
}

async function openPublicPages({ open }: Opened) {
  const openPage = async (path: string) => ({ path, open, isPage: true, text: await (await open(path)).text() });
  return Promise.all(publicPaths.map(openPage));
}

/** Chooses one attempt that must be refused and one of the others. Each turn takes different ones. */
const chooseTwo = (attempts: readonly Attempt[], turn: number): Attempt[] =>
  partition(attempts, ({ isPlainlyWrong }) => isPlainlyWrong === true).flatMap(
    (alike) => alike[turn % alike.length] ?? [],
  );

/**
 * Returns the number of addresses that were tried, and what went wrong.
 * @param triesAll whether each path and each parameter gets all mistakes, or only two
 */
export async function tryWrongAddresses(opened: readonly Opened[], triesAll: boolean) {
  seed = 0;
  const pages = [...opened, ...(await openPublicPages(opened[0]!))];
  const texts = new Map(pages.map(({ path, text }) => [path, text]));
  // A download takes the parameters of the page that links to it.
  const htmlOf = (page: Partial<Opened>) => (page.isPage ? page.text : texts.get(page.linkedFrom ?? '')) ?? '';
  const parameters = pages.flatMap((page) =>
    listParameters(page.path, htmlOf(page)).map((name) => ({ ...page, name })),
  );
  const groups = [
    ...uniqBy(pages, ({ path }) => kindOf(path)).map(({ path, open }) => ({ open, attempts: mistypePath(path) })),
    ...uniqBy(parameters, ({ path, isPage, name }) => `${kindOf(path)} ${isPage} ${name}`).map(
      ({ path, open, name }) => ({ open, attempts: mistypeParameter(path, name) }),
    ),
  ];
  const outcomes: (string | undefined)[] = [];
  for (const [turn, { open, attempts }] of groups.entries()) {
    const chosen = triesAll ? attempts : chooseTwo(attempts, turn);
    for (const attempt of chosen) outcomes.push(await findFault(open, attempt));
  }
  return { count: outcomes.length, faults: outcomes.filter((fault) => fault !== undefined) };
}
