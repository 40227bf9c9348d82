// Collects one page and one form of each kind.
import { randomUUID } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { uniq } from 'es-toolkit';
import { firstOfEachKind, type Choice, type Crawled } from '../../support/harness/crawl';
import type { Browsing } from '../../support/harness/sign-in';
import { fieldsIn, parse, type Element } from '../driver/dom';

/** A page, with the session of the person who opened it. */
export interface OpenedPage extends Crawled {
  readonly open: Browsing;
}

type PageWithForms = Pick<OpenedPage, 'path' | 'text' | 'open'>;

export interface Form {
  /** Empty for a form that only shows something, such as the preview of a list. */
  readonly mutation: string;
  /** The same for forms that differ only in their values and in their number of rows. */
  readonly kind: string;
  readonly path: string;
  readonly fields: readonly (readonly [name: string, value: string | File])[];
  readonly element: Element;
  readonly open: Browsing;
}

export const withoutNumbers = (name: string): string => name.replace(/\d+/g, '0');

/** What is typed into an empty field. Fields of other types get "1". */
const sampleValuesByType: Readonly<Record<string, string | File>> = {
  date: '2026-01-28',
  'datetime-local': '2026-01-28T10:00',
  file: new File(['%PDF-1.7'], 'paper.pdf'),
};

function describeForm({ path, open }: PageWithForms, element: Element): Form {
  const fields = fieldsIn(element)
    .filter(({ name }) => name)
    .map(
      ({ name, type, value }) =>
        [name, type === 'hidden' ? value : value || (sampleValuesByType[type] ?? '1')] as const,
    );
  // The hidden field `do` has the name of the form's mutation.
  const mutation = (fields.find(([name]) => name === 'do')?.[1] ?? '') as string;
  const kind = uniq([mutation, ...fields.map(([name]) => withoutNumbers(name))]).join(' ');
  return { mutation, kind, path: element.getAttribute('action') ?? path, fields, element, open };
}

/** Many links to a member's pages name its firm. For the delegate of one firm, they lead to the same pages as without. */
export const withoutFirm = (path: string): string => path.replace(/(?<=[?&])for=\w+&|[?&]for=\w+$/, '');

/** Joint actions of one kind have other forms in other stages, so several pages of them are opened. */
const pagesOfAKind = (kind: string): number => (kind === '/purchases/purchase' ? 5 : 1);

/**
 * The kind of a page is its path without ids, numbers and values. An entry of the menu, such as "/village/money", keeps
 * the association in its kind, so that it is opened in each association. The pages below it don't.
 */
function kindOf(path: string): string {
  const [page, ...parameters] = path.replace(/_\w+|\/\d+|=[^&]*/g, '').split(/[?&]/);
  const kind = [page, ...parameters.toSorted()].join('?');
  return /^\/\w+\/\w+$/.test(kind) ? kind : kind.replace(/^\/\w+/, '');
}

/** Leaves out downloads and other orders of a list, which have no further forms. */
export function onePageOfEachKind(): Choice {
  const isFirst = firstOfEachKind(kindOf, pagesOfAKind);
  return (path) => !/\b(download|sort|page)=/.test(path) && isFirst(path);
}

/** Chooses one download of each kind. Workbooks are left out, since they have the same cells as the CSV file. */
export function oneDownloadOfEachKind(): Choice {
  const isFirst = firstOfEachKind(kindOf);
  return (path) => path.includes('download=') && !path.includes('=xlsx') && isFirst(path);
}

/** Lists the pages that answered 403 or a server error, each with the page that links to it. */
export const listFailedPages = (pages: readonly Crawled[]): string[] =>
  pages
    .filter(({ status }) => status === 403 || status >= 500)
    .map(({ status, path, linkedFrom }) => `${status} at ${path}, from ${linkedFrom}`);

/** Lists the field names and mutations in a part of a page. */
const outlineOf = (html: string): string =>
  uniq(html.match(/ name="(do" value=")?[^"]*/g)?.map(withoutNumbers) ?? []).join();

/** Parsing is costly, so it leaves out what is around the forms, unless a field stands outside of its form. */
function cutOutForms({ text }: PageWithForms): string[] {
  if (text.includes(' form="')) return [text];
  const forms = text.match(/<form [^>]*method="post".*?<\/form>/gs) ?? [];
  return forms.filter((html) => html.includes(' name="'));
}

const parseForms = (page: PageWithForms, html: string): Form[] =>
  [...parse(html).querySelectorAll('form[method=post]')].map((form) => describeForm(page, form));

export const formsOn = (page: OpenedPage): Form[] => cutOutForms(page).flatMap((html) => parseForms(page, html));

/** Returns a function that lists the forms of a page, except those of a kind that it has listed before. */
export function newFormFinder(): (page: PageWithForms) => Form[] {
  const isNewOutline = firstOfEachKind(outlineOf);
  const isNewKind = firstOfEachKind((kind) => kind);
  return (page) =>
    cutOutForms(page)
      .filter((html) => isNewOutline(html))
      .flatMap((html) => parseForms(page, html))
      .filter(({ kind }) => isNewKind(kind));
}

export async function oneFormOfEachKind(pages: readonly OpenedPage[]): Promise<Form[]> {
  const forms: Form[] = [];
  const findNewForms = newFormFinder();
  for (const page of pages) {
    forms.push(...findNewForms(page));
    // The server runs in this process, and needs turns to look after its connections.
    await nextTurn();
  }
  return forms;
}

/** Sends a form with its sample values, but without the `missing` fields. */
export function sendForm({ path, fields, open }: Form, missing: readonly string[] = []): Promise<Response> {
  const body = new FormData();
  for (const [name, value] of fields)
    if (!missing.includes(withoutNumbers(name))) body.append(name, name === 'idempotencyKey' ? randomUUID() : value);
  return open(path, body);
}

/** Sends the forms that save nothing. Some forms, such as that for dues, stand only in such a preview. */
export async function openPreviews(forms: readonly Form[]): Promise<OpenedPage[]> {
  const previews: OpenedPage[] = [];
  for (const form of forms.filter(({ mutation }) => !mutation)) {
    const { path, open } = form;
    const answer = await sendForm(form);
    previews.push({ path, open, linkedFrom: path, status: answer.status, isPage: true, text: await answer.text() });
  }
  return previews;
}
