// Compares the figures that the pages and prints show under one label.
import { uniq } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { Found, Visitor } from './every-page';

/** Each word with the ways in which pages write its figure. */
const patternsByWord = {
  keptOnTime: /(?:Kept on time|Commitments kept):? (\d+ of \d+)/g,
  reliability: /Reliability:? (\d+%)/g,
  actionsTakenPartIn: /Took part in (\d+) joint action/g,
  membersTakingPart: /(\d+) of \d+ members took part|Members taking part (\d+) · target/g,
  // A cluster’s targets are in whole units, or rounded down for members.
  saved: /(?:Saved by acting together|Saved|You saved) ([\d,]+\.\d\d) [A-Z]{3}/g,
};

/** Turns HTML into plain text. Each cell of a table gets its column's label before it, so that the patterns match. */
const textOf = (html: string): string =>
  html
    .replaceAll(/<svg.*?<\/svg>/gs, '')
    .replaceAll(/<td [^>]*?data-label="([^"]*)"[^>]*>/g, ' $1 ')
    .replaceAll(/(<[^>]*>|\s)+/g, ' ');

/** The printed report on the twelve months that the demonstration's home pages show. */
const report = 'audit/report?from=2025-05-01&until=2026-04-30';

const memberIn = (text: string) => /\/(?:members|records)\/(enterprise_\w+)/.exec(text)?.[1];

/** The parts of a page, each with the member or the association that it is about. */
function splitBySubject({ place, html }: Found): (readonly [subject: string, html: string])[] {
  const [, association, path = ''] = /^\/(\w+)([^?]*)/.exec(place)!;
  const main = html.slice(html.indexOf('<main'));
  if (path === '/members') return main.split('<tr>').map((row) => [memberIn(row) ?? '', row]);
  if (path.startsWith('/members/')) return [[memberIn(path) ?? '', main]];
  // Agents and agencies see totals since a quarter that the page names. The tables there have single quarters.
  const [since] = /Since Q\d \d{4}/.exec(main) ?? [];
  const until = main.includes('You see finished quarters') ? 'the last quarter' : 'today';
  if (since) return [[`${association}, ${since} until ${until}`, main.replaceAll(/<table.*?<\/table>/gs, '')]];
  // Only the three figures at the top of the results are about the whole association.
  if (path === '/results' && !place.includes('?')) return [[`${association}`, main.split('id="actions"')[0] ?? '']];
  // A member's home links to its record for a lender.
  if (path === '') return [[/\/records\/(enterprise_\w+)/.exec(main)?.[1] ?? `${association}`, main]];
  // Other pages are about one joint action or account, or about a period or a cluster that somebody chose.
  const isOfAll = /^\/(results\/details|clusters)/.test(path) && !/[?&](from|until|cluster)=/.test(place);
  return isOfAll || place.endsWith(report) ? [[association!, main.split('id="actions"')[0] ?? '']] : [];
}

interface Shown {
  readonly label: string;
  readonly figure: string;
  readonly place: string;
}

function readFigures(page: Found): Shown[] {
  const place = page.place.split('?')[0]!;
  const shown: Shown[] = [];
  for (const [subject, html] of splitBySubject(page)) {
    if (!subject) continue;
    const text = textOf(html);
    // Officers see a member's savings of twelve months, and the member sees those of all time.
    const period = place.includes('/members/') && text.includes('Last 12 months') ? ' in 12 months' : '';
    for (const [word, pattern] of Object.entries(patternsByWord))
      // A pattern with two wordings has a group for each of them.
      for (const [, firstGroup, secondGroup] of text.matchAll(pattern))
        shown.push({
          label: `${word} of ${subject}${word === 'saved' ? period : ''}`,
          figure: firstGroup ?? secondGroup!,
          place,
        });
  }
  return shown;
}

/** Fetches the pages that `findPages` leaves out: the report on a chosen period, and the page of every member. */
export async function furtherPages({ home, open }: Visitor, members: readonly string[]): Promise<Found[]> {
  const pages: Found[] = [];
  for (const place of [report, ...members.map((id) => `members/${id}`)].map((path) => `${home.pathname}/${path}`))
    pages.push({ place, html: await (await open(place)).text() });
  return pages;
}

/** Fails for a label that has several figures, and for a word that was not found on two pages. */
export function expectSameFigures(pages: readonly Found[]): void {
  const byLabel = [...groupBy(pages.flatMap(readFigures), ({ label }) => label)];
  const withSeveral = (name: 'figure' | 'place') =>
    byLabel.filter(([, occurrences]) => uniq(occurrences.map((shown) => shown[name])).length > 1);
  const differing = withSeveral('figure').map(([label, occurrences]) => [
    label,
    ...uniq(occurrences.map(({ figure, place }) => `${figure} at ${place}`)),
  ]);
  expect(differing).toEqual([]);
  expect(new Set(withSeveral('place').map(([label]) => label.split(' ')[0]))).toEqual(
    new Set(Object.keys(patternsByWord)),
  );
  expect(pages.filter(({ place }) => place.endsWith(report)).flatMap(readFigures)).not.toEqual([]);
}
