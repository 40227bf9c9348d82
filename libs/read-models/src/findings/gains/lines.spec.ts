import { money, type Instant } from '@jointly/kernel';
import type { PostingNote } from './documents';
import { addPostingNotes } from './lines';

const noteGain = (partyId: string, minor: number, backing: 'PAPER' | 'WORD'): PostingNote => ({
  since: 1,
  datedAt: '2026-01-01T00:00:00.000Z' as Instant,
  amount: money(minor, 'ETB'),
  gain: { partyId, minor, backing },
  detail: { mark: 'INTERESTED_OFFICER', doubt: 'REDIRECTED' },
});

describe('A record that favours two firms', () => {
  const notes = [noteGain('mill', 1, 'WORD'), noteGain('press', 800, 'PAPER')];

  it('has one line with both gains and the weaker backing, in any order', () => {
    for (const ordered of [notes, notes.toReversed()])
      expect(addPostingNotes([], ordered).lines).toMatchObject([{ amount: { minor: 801 }, gain: { backing: 'WORD' } }]);
  });

  it('keeps its amount if it has a line already, while each firm’s list shows only its gain', () => {
    const listed = addPostingNotes([], [noteGain('shop', 5_000, 'PAPER')]).lines;
    const { lines, gains } = addPostingNotes(listed, notes);
    expect([...lines, ...gains].map(({ amount }) => amount?.minor)).toEqual([5_000, 1, 800]);
  });
});
