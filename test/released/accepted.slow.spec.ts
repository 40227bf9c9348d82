// An entry of accepted.json accepts one corrected result. A wide one would also hide a break that comes later.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { countBy } from 'es-toolkit';
import { pinned } from './pinned';
import { corrected, factsOf, fits, isAbout, releases, type Corrected } from './release';

const readme = readFileSync(join(__dirname, 'README.md'), 'utf8');
const findSection = (heading: string): string => readme.split('\n## ').find((text) => text.startsWith(heading))!;
const listReasons = (text: string): string[] => text.match(/(?<=^- \*\*).+(?=\*\*)/gm) ?? [];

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

/** The release that a reason such as "Since 0.4, …" names, if it has been recorded. One that is being prepared has not. */
const findChangingRelease = ({ reason }: Corrected) =>
  releases.find((release) => reason.startsWith(`Since ${release.replace(/\.0$/, '')},`));

function namesLaterRelease(entry: Corrected): boolean {
  const changing = findChangingRelease(entry);
  if (!changing) return false;
  return !releases.slice(releases.indexOf(changing)).some((release) => isAbout(release, entry));
}

describe('Each entry of accepted.json, which lists the answers that may differ from an earlier release,', () => {
  it('states the new value of the answer, unless any value is right', () => {
    expect(placesOf(corrected.filter(lacksValue))).toEqual([]);
  });

  it('names one field, and the answer or the person that it is about', () => {
    expect(placesOf(corrected.filter(isWide))).toEqual([]);
  });

  it('stands with the others of its reason, which README.md explains in the same order', () => {
    const firstOfBlocks = corrected.filter(({ reason }, index) => reason !== corrected[index - 1]?.reason);
    expect(firstOfBlocks.map(({ reason }) => reason)).toEqual(listReasons(readme));
  });

  it('stands under the reason about new formulas if it is the version of a formula', () => {
    const versions = corrected.filter(({ at }) => at.endsWith('formulaVersion'));
    expect(placesOf(versions.filter(({ reason }) => reason !== 'A corrected formula has a new version.'))).toEqual([]);
  });

  it.each(releases)('is not contradicted by another entry for the release %s', (release) => {
    expect(placesOf(overlapping(corrected.filter((entry) => isAbout(release, entry))))).toEqual([]);
  });
});

describe('A right answer may only stay changed because a later release has promised the new one, so', () => {
  const excuses = listReasons(findSection('Changes that should have been additions'));
  const excused = corrected.filter(({ reason }) => excuses.includes(reason));

  it('each such entry names a recorded release that came after its own', () => {
    expect(placesOf(excused.filter((entry) => !namesLaterRelease(entry)))).toEqual([]);
  });

  // If a number rises, your change has altered an answer. Restore it, or give it a reason that says what was wrong.
  it('no new change hides among those of a release', () => {
    const entriesByRelease = { '0.2.0': 12, '0.3.0': 2, '0.4.0': 55, '0.5.0': 8, '0.7.0': 180 };
    expect(countBy(excused, (entry) => findChangingRelease(entry) ?? 'no release')).toEqual(entriesByRelease);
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

  it.each([
    ['no release', 'A reopened bill left no time to pay.'],
    ['an earlier release', 'Since 0.3, a bill has another number.'],
    ['the entry’s own release', 'Since 0.4, a bill has another number.'],
    ['a release that is being prepared', 'Since 99.0, a bill has another number.'],
  ])('refuse the excuse of a later promise if it names %s', (_named, excuse) => {
    expect(namesLaterRelease({ release: factsOf('0.4.0').commit, at: 'answer bill.data.number', reason: excuse })).toBe(
      false,
    );
  });

  it('refuse a wildcard that applies one member’s value to all members', () => {
    const all = { at: 'answer members.data.nodes[*].low', now: '0.5', reason };
    expect(overlapping([all, { at: 'answer members.data.nodes[1].low', now: '0.6', reason }])).toEqual([all]);
  });
});
