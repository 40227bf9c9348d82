// Follows the console's links, and collects one page and one form of each kind.

import type { Browsing } from '../../harness/sign-in';
import { fieldsIn, parse, type Element } from '../driver/dom';

export interface Form {
  /** The same for forms that differ only in their values and in their number of rows. */
  readonly kind: string;
  readonly path: string;
  readonly fields: readonly (readonly [name: string, value: string | File])[];
}

export const withoutNumbers = (name: string): string => name.replace(/\d+/g, '0');

const typed: Readonly<Record<string, string | File>> = {
  date: '2026-01-28',
  'datetime-local': '2026-01-28T10:00',
  file: new File(['%PDF-1.7'], 'paper.pdf'),
};

function formAt(path: string, form: Element): Form {
  const fields = fieldsIn(form)
    .filter(({ name }) => name)
    .map(({ name, type, value }) => [name, type === 'hidden' ? value : value || (typed[type] ?? '1')] as const);
  const names = new Set(fields.map(([name, value]) => (name === 'do' ? (value as string) : withoutNumbers(name))));
  return { kind: [...names].join(' '), path: form.getAttribute('action') ?? path, fields };
}

/** Joint actions of one kind have other forms in other stages, so several pages of them are opened. */
const pagesOfAKind = (kind: string): number => (kind === '/purchases/purchase' ? 5 : 1);

/** Pages below an entry of the menu are of one kind in all associations. The entries lead to them, and are always opened. */
function kindOf(path: string): string {
  const kind = path.replace(/_\w+|=[^&]*/g, '');
  return /^\/\w+\/\w+$/.test(kind) ? kind : kind.replace(/^\/\w+/, '');
}

/**
 * The pages that a person reaches from `start`, by their paths, and the forms on them.
 * @param counts how many pages of each kind were opened; people with the same role can share it
 */
export async function crawl(open: Browsing, start: readonly string[], counts = new Map<string, number>()) {
  const [queue, seen] = [[...start], new Set(start)];
  const pages = new Map<string, { readonly status: number; readonly html: string }>();
  const forms: Form[] = [];
  for (const path of queue) {
    const answer = await open(path);
    const html = await answer.text();
    pages.set(path, { status: answer.status, html });
    const page = parse(html);
    forms.push(...[...page.querySelectorAll('form[method=post]')].map((form) => formAt(path, form)));
    for (const link of page.querySelectorAll(`a[href^="/${start[0]!.split('/')[1]}/"]`)) {
      const next = link.getAttribute('href')!.split('#')[0]!;
      const kind = kindOf(next);
      if (seen.has(next) || (counts.get(kind) ?? 0) >= pagesOfAKind(kind)) continue;
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
      seen.add(next);
      queue.push(next);
    }
  }
  return { pages, forms };
}
