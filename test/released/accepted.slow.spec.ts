// An entry of accepted.json accepts one corrected result. A wide one would also hide a break that comes later.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pinned } from './pinned';
import { corrected, fits, isAbout, releases, type Corrected } from './release';

const placesOf = (entries: readonly Corrected[]): string[] => entries.map(({ at }) => at);

/** Sentences, cursors and hashes may be any text. A list of actions grows, and its entries are still compared. */
const mayBeAnything = /(\.effects\[0\]|\.cause|\.endCursor|\.onPaper|viewerActions)$/;
const pinnedBeside = new Set([...pinned.calendars, ...pinned.auditorsFigures].map(({ at }) => at));

const lacksValue = (entry: Corrected): boolean =>
  !('now' in entry) && !(entry.unpinned && (mayBeAnything.test(entry.at) || pinnedBeside.has(entry.at)));

/** A leading `*` only adds the same answer after a restore. A formula has one version in all answers. */
function isWide({ at }: Corrected): boolean {
  if (at.endsWith('formulaVersion') || mayBeAnything.test(at)) return false;
  const namesAnswerOrAsker =
    /^\*?(answer|mutation|route|page|command|message|schema|document|setting) (\*, as )?[^*]/.test(at);
  return !namesAnswerOrAsker || at.endsWith('*');
}

/** Entries that take in the place of another one with another value, such as that of another member. */
const overlapping = (entries: readonly Corrected[]): Corrected[] =>
  entries.filter(
    (entry) =>
      entry.at.includes('*', 1) &&
      entries.some(
        (otherEntry) => fits(entry.at, otherEntry.at) && JSON.stringify(otherEntry.now) !== JSON.stringify(entry.now),
      ),
  );

describe('Each entry of accepted.json, which lists the answers that may differ from an earlier release,', () => {
  it('states the new value of the answer, unless any value is right', () => {
    expect(placesOf(corrected.filter(lacksValue))).toEqual([]);
  });

  it('names one field, and the answer or the person that it is about', () => {
    expect(placesOf(corrected.filter(isWide))).toEqual([]);
  });

  it('stands with the others of its reason, which README.md explains in the same order', () => {
    const explained = readFileSync(join(__dirname, 'README.md'), 'utf8').match(/(?<=^- \*\*).+(?=\*\*)/gm);
    const firstOfBlocks = corrected.filter(({ reason }, index) => reason !== corrected[index - 1]?.reason);
    expect(firstOfBlocks.map(({ reason }) => reason)).toEqual(explained);
  });

  it.each(releases)('is not contradicted by another entry for the release %s', (release) => {
    expect(placesOf(overlapping(corrected.filter((entry) => isAbout(release, entry))))).toEqual([]);
  });
});

describe('The checks of accepted.json, which lists the answers that may differ from an earlier release,', () => {
  const reason = 'It was wrong.';

  it.each(['answer *.low', '*.reliability.low', 'answer *.savings[0].rate', 'answer results.data.*'])(
    'refuse the pattern %s as too wide',
    (at) => {
      expect(isWide({ at, now: '0.5', reason })).toBe(true);
    },
  );

  it('refuse an entry for a figure that states no new value, whatever reason is given', () => {
    expect(lacksValue({ at: 'answer results.data.saved', unpinned: 'It is long.', reason })).toBe(true);
  });

  it('refuse a wildcard that applies one member’s value to all members', () => {
    const all = { at: 'answer members.data.nodes[*].low', now: '0.5', reason };
    expect(overlapping([all, { at: 'answer members.data.nodes[1].low', now: '0.6', reason }])).toEqual([all]);
  });
});
