// Compares the figures that the pages and prints show under one label.
import { uniq } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { Found, Visitor } from './every-page';

/** Each word with the ways in which pages write its figure. */
const words = {
  keptOnTime: /(?:Kept on time|Commitments kept):? (\d+ of \d+)/g,
  reliability: /Reliability:? (\d+%)/g,
  actionsTakenPartIn: /Took part in (\d+) joint action/g,
  membersTakingPart: /(\d+) of \d+ members took part|Members taking part (\d+) of/g,
  // A cluster’s targets are in whole units, or rounded down for members.
  saved: /(?:Saved, last 12 months|Saved by acting together|Saved|You saved) ([\d,]+\.\d\d) [A-Z]{3}/g,
};

/** The cell of a table stands under its column's label. */
const textOf = (html: string): string =>
  html
    .replaceAll(/<svg.*?<\/svg>/gs, '')
    .replaceAll(/<td [^>]*?data-label="([^"]*)"[^>]*>/g, ' $1 ')
    .replaceAll(/(<[^>]*>|\s)+/g, ' ');

/** The printed report on the twelve months that the demonstration's home pages show. */
const report = 'audit/report?from=2025-05-01&until=2026-04-30';

const memberIn = (text: string) => /\/(?:members|records)\/(enterprise_\w+)/.exec(text)?.[1];

/** The parts of a page, each with the member or the association that it is about. */
function partsOf({ place, html }: Found): (readonly [subject: string, html: string])[] {
  const [, association, path = ''] = /^\/(\w+)([^?]*)/.exec(place)!;
  const main = html.slice(html.indexOf('<main'));
  if (path === '/members') return main.split('<tr>').map((row) => [memberIn(row) ?? '', row]);
  if (path.startsWith('/members/')) return [[memberIn(path) ?? '', main]];
  // Only the three figures at the top of the results are about the whole association.
  if (path === '/results' && !place.includes('?')) return [[`${association}`, main.split('id="actions"')[0] ?? '']];
  // A member's home links to its record for a lender.
  if (path === '') return [[/\/records\/(enterprise_\w+)/.exec(main)?.[1] ?? `${association}`, main]];
  // Other pages are about one joint action or account, or about a period or a cluster that somebody chose.
  const isOfAll = /^\/(results\/details|clusters)/.test(path) && !/[?&](from|until|cluster)=/.test(place);
  return isOfAll || place.endsWith(report) ? [[association!, main]] : [];
}

interface Shown {
  readonly label: string;
  readonly figure: string;
  readonly place: string;
}

const shownOn = (page: Found): Shown[] =>
  partsOf(page).flatMap(([subject, html]) => {
    const text = subject && textOf(html);
    return Object.entries(words).flatMap(([word, pattern]) =>
      [...text.matchAll(pattern)].map(([, figure, other]) => ({
        label: `${word} of ${subject}`,
        figure: figure ?? other!,
        place: page.place.split('?')[0]!,
      })),
    );
  });

/** What the walk leaves out: it opens the page of one member only, and chooses no period. */
export async function furtherPages({ home, open }: Visitor, members: readonly string[]): Promise<Found[]> {
  const pages: Found[] = [];
  for (const place of [report, ...members.map((id) => `members/${id}`)].map((path) => `${home.pathname}/${path}`))
    pages.push({ place, html: await (await open(place)).text() });
  return pages;
}

/** Fails for a label that has several figures, and for a word that was not found on two pages. */
export function expectSameFigures(pages: readonly Found[]): void {
  const byLabel = [...groupBy(pages.flatMap(shownOn), ({ label }) => label)];
  const withSeveral = (name: 'figure' | 'place') =>
    byLabel.filter(([, all]) => new Set(all.map((one) => one[name])).size > 1);
  const differing = withSeveral('figure').map(([label, all]) => [
    label,
    ...uniq(all.map(({ figure, place }) => `${figure} at ${place}`)),
  ]);
  expect(differing).toEqual([]);
  expect(new Set(withSeveral('place').map(([label]) => label.split(' ')[0]))).toEqual(new Set(Object.keys(words)));
  expect(pages.filter(({ place }) => place.endsWith(report)).flatMap(shownOn)).not.toEqual([]);
}
