import { translatorFor } from '@jointly/languages';
import { readList } from '@jointly/tables';
import { renderWithMenus } from './components/menu/render';
import type { Sheet } from './downloads/sheet';
import { formatterFor } from './texts/formatter.fixture';
import type { MemberVisit } from './visit';
import { pages } from './pages';

export interface Asked {
  readonly after?: string | null;
}

const association = { foundedAt: '2026-01-01T08:00:00Z', resultsStartAt: '2026-01-01T08:00:00Z' };

/** Somebody with these roles, to whom the API answers everything with `answer`. */
export const visitBy = (
  roles: readonly string[],
  answer: (asked: Asked) => object = () => ({}),
  more: object = {},
): MemberVisit =>
  ({
    ...{ t: translatorFor('en'), format: formatterFor('en', 'UTC', '2026-03-01T08:00:00Z') },
    ...{
      who: { me: { roles, enterprises: [] }, association: { currency: 'ETB' } },
      address: new URL('http://localhost/village'),
    },
    linkTo: (...path: string[]) => path.join('/'),
    linkAs: (_firm: string, ...path: string[]) => path.join('/'),
    query: (document: unknown, asked: Asked = {}) =>
      Promise.resolve(
        String(document).includes('query StartOfResults') ? { association, ...answer(asked) } : answer(asked),
      ),
    readList,
    ...more,
  }) as unknown as MemberVisit;

export async function shown(visit: MemberVisit, name: string, ...path: (string | undefined)[]): Promise<string> {
  const page = await pages[name]!(visit, ...path.filter((part) => part !== undefined));
  return renderWithMenus(visit, page!, ({ body }) => body);
}

/** The page, followed by the forms that its menus open. */
export async function shownWithForms(visit: MemberVisit, name: string, ...path: (string | undefined)[]) {
  const html = await shown(visit, name, ...path);
  const forms = [...html.matchAll(/href="([^"]*[?;]form=[^"]*)/g)].map(([, href = '']) =>
    shown({ ...visit, address: new URL(href.replaceAll('&amp;', '&'), visit.address) }, name, ...path),
  );
  return [html, ...(await Promise.all(forms))].join('\n');
}

/** The sheet that a page gives as a download. */
export async function downloaded(visit: MemberVisit, name: string, part?: string): Promise<Sheet | undefined> {
  let sheet: Sheet | undefined;
  const address = new URL('?download=csv', visit.address);
  await shown({ ...visit, address, onDownload: (given) => void (sheet = given) }, name, part);
  return sheet && withAllRows(sheet);
}

export async function withAllRows({ later, ...sheet }: Sheet): Promise<Sheet> {
  const rows = [...sheet.rows];
  for await (const batch of later ?? []) rows.push(...batch);
  return { ...sheet, rows };
}

export const noMore = { hasNextPage: false, endCursor: null };
