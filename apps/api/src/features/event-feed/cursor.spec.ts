import { createHash } from 'node:crypto';
import { associationId } from '@jointly/kernel';
import { Cursors, type FeedLog } from './cursor';

/** A letter for each event, and a digit for the notice of a restore with that epoch. */
function logOf(events: string, association = 'reop'): Cursors {
  const rows = events.split('').map((event, index) => ({
    sequence: index + 1,
    leaf: createHash('sha256').update(event).digest(),
    body: JSON.stringify([{ v: 1 }, { data: { epoch: Number(event) } }]),
    isRestore: /\d/.test(event),
  }));
  const log = {
    rows: (_: string, from: number, to: number) => rows.filter(({ sequence }) => from <= sequence && sequence <= to),
    sizeOf: () => rows.length,
    inStream: () => rows.filter(({ isRestore }) => isRestore),
  };
  return new Cursors(log as unknown as FeedLog, associationId(association));
}

const after = (events: string): string => logOf(events).at(events.length);

it.each([
  ['', 'abc'],
  ['abc', 'abcd'],
  ['ab', 'ab1x'],
  ['a1x', 'a1x2'],
])('An event feed cursor issued after the events "%s" resumes at the same position in the log "%s"', (read, log) => {
  expect(logOf(log).find(after(read))).toBe(read.length);
});

it.each([
  ['a restore', 'abcd', 'ab1', 2],
  ['a restore, when the log has grown past the cursor again', 'abcd', 'ab1wxyz', 2],
  ['two restores of the same backup', 'ab1x', 'ab2', 2],
  ['a restore of a backup that has an earlier restore', 'ab1xyz', 'ab1x2', 4],
  ['a restore of an older backup', 'abc1x', 'a2', 1],
  ['a restore of a newer backup from before the first restore', 'ab1xy', 'abcdef2', 2],
  ['a replacement that left no notice', 'abc', 'axyz', 0],
])('After %s, a feed cursor that points to a lost event is refused as CURSOR_VOID', (_, read, log, lastSequence) => {
  const cursors = logOf(log);
  expect(cursors.find(after(read))).toBeUndefined();
  const { code, extensions } = cursors.faultOf(after(read));
  expect([code, extensions['lastSequence']]).toEqual(['CURSOR_VOID', lastSequence]);
  expect(cursors.find(extensions['cursor'] as string)).toBe(lastSequence);
});

it.each([
  ['abcd', 'ab'],
  ['a1xy', 'a1'],
  ['a1x', 'abcd'],
])(
  'An event feed cursor issued after the events "%s" gives UNAVAILABLE on a server that has only "%s"',
  (read, log) => {
    expect(logOf(log).faultOf(after(read)).code).toBe('UNAVAILABLE');
  },
);

it.each([logOf('ab', 'other').at(2), 'abc', after('abc').slice(0, -4)])(
  '%s is refused as an event feed cursor',
  (cursor) => {
    expect(() => logOf('abc').find(cursor)).toThrow('must be a cursor of this association’s feed');
  },
);
