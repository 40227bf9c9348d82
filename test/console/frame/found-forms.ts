// Collects one page and one form of each kind.
import { uniq } from 'es-toolkit';
import { firstOfEachKind, type Choice, type Crawled } from '../../support/harness/crawl';
import { fieldsIn, parse, type Element } from '../driver/dom';

export interface Form {
  /** The same for forms that differ only in their values and in their number of rows. */
  readonly kind: string;
  readonly path: string;
  readonly fields: readonly (readonly [name: string, value: string | File])[];
}

export const withoutNumbers = (name: string): string => name.replace(/\d+/g, '0');

/** What is typed into an empty field. Fields of other types get "1". */
const sampleValuesByType: Readonly<Record<string, string | File>> = {
  date: '2026-01-28',
  'datetime-local': '2026-01-28T10:00',
  file: new File(['%PDF-1.7'], 'paper.pdf'),
};

function describeForm(path: string, form: Element): Form {
  const fields = fieldsIn(form)
    .filter(({ name }) => name)
    .map(
      ({ name, type, value }) =>
        [name, type === 'hidden' ? value : value || (sampleValuesByType[type] ?? '1')] as const,
    );
  // The hidden field `do` has the name of the form's mutation.
  const names = new Set(fields.map(([name, value]) => (name === 'do' ? (value as string) : withoutNumbers(name))));
  return { kind: [...names].join(' '), path: form.getAttribute('action') ?? path, fields };
}

/** Joint actions of one kind have other forms in other stages, so several pages of them are opened. */
const pagesOfAKind = (kind: string): number => (kind === '/purchases/purchase' ? 5 : 1);

/**
 * The kind of a page is its path without ids, numbers and values. An entry of the menu, such as "/village/money", keeps
 * the association in its kind, so that it is opened in each association. The pages below it don't.
 */
function kindOf(path: string): string {
  const kind = path.replace(/_\w+|\/\d+|=[^&]*/g, '');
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

/** Lists the field names and mutations of a page's forms. Of pages with the same outline, only one has to be parsed. */
export const outlineOfForms = ({ text }: Crawled): string =>
  uniq(text.match(/ name="(do" value=")?[^"]*/g)?.map(withoutNumbers) ?? []).join();

export const formsOn = ({ path, text }: Crawled): Form[] =>
  [...parse(text).querySelectorAll('form[method=post]')].map((form) => describeForm(path, form));
