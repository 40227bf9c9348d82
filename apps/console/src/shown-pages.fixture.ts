import { translatorFor } from '@jointly/languages';
import { readList } from '@jointly/tables';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Sheet } from './downloads/sheet';
import { formatterFor } from './texts/formatter.fixture';
import { VisitContext, type MemberVisit } from './visit';
import { pages } from './pages';

export interface Asked {
  readonly after?: string | null;
}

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
    query: (_document: unknown, asked: Asked = {}) => Promise.resolve(answer(asked)),
    readList,
    ...more,
  }) as unknown as MemberVisit;

export async function shown(visit: MemberVisit, name: string, ...path: (string | undefined)[]): Promise<string> {
  const page = await pages[name]!(visit, ...path.filter((part) => part !== undefined));
  return renderToString(h(VisitContext.Provider, { value: visit }, page!.body));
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
