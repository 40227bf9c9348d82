import { days } from '@jointly/kernel';
import type { OpenAccount } from '../../accounts/state/account';
import { allItems } from '../../accounts/state/items';
import { accountStream } from '../../framework/streams';
import { ConsortiumStory, coordinator, etb, officer, paper, testAssociation } from '../../testing';
import { ConfirmVotes, NoteNetAssets, ReportVotes } from './commands';
import type { Motion } from './events';

const accounts = (birr: number): Motion => ({ subject: 'APPROVE_ACCOUNTS', amount: etb(birr) });
const pays = (birr: number): Motion => ({ subject: 'PAY_OUT', amount: etb(birr) });

/** Four members hold a capital of 80,000. */
function withBooks(birr: number, story = new ConsortiumStory()): ConsortiumStory {
  story.does(NoteNetAssets, { netAssets: etb(birr) });
  return story;
}

describe('A payout of a consortium’s surplus', () => {
  it('is due a week after the meeting', () => {
    const story = withBooks(84_000);
    story.decides(accounts(84_000), pays(4_000));
    const { items } = story.world.state<OpenAccount>(accountStream(testAssociation, story.members[0]!, story.id));
    const dividend = allItems(items).find(({ itemId }) => itemId.startsWith('dividend'))!;
    expect(Date.parse(dividend.dues[0]!.dueAt) - Date.parse(story.world.now)).toBeGreaterThan(days(6));
  });

  it('can follow the accounts at the same meeting, but not come before them', () => {
    const story = withBooks(84_000);
    expect(story.calls([pays(4_000), accounts(84_000)]).refusal?.code).toBe('ABOVE_SURPLUS');
    expect(story.decides(accounts(84_000), pays(4_000))).toEqual(['PASSED', 'PASSED']);
    expect(story.members.map((member) => story.owes(member))).toEqual([-1_000_00, -1_000_00, -1_000_00, -1_000_00]);
  });

  it('can’t exceed the surplus in the books, even if the approved accounts show more', () => {
    const story = withBooks(84_000);
    expect(story.calls([accounts(840_000), pays(4_001)]).refusal?.code).toBe('ABOVE_SURPLUS');
    story.decides(accounts(840_000));
    expect(story.calls([pays(4_001)]).refusal?.code).toBe('ABOVE_SURPLUS');
  });

  it.each([pays(3_000), { subject: 'SPEND', amount: etb(3_000) } as const])(
    'does not pass if an earlier $subject of the meeting has used the surplus',
    (first) => {
      const outcomes = withBooks(84_000).decides(accounts(840_000), first, pays(3_000));
      expect(outcomes).toEqual(['PASSED', 'PASSED', 'MOOT']);
    },
  );

  it('does not pass if the books show a loss by the time of the vote', () => {
    const story = withBooks(84_000);
    const items = story.begins(story.calls([accounts(84_000), pays(4_000)]));
    withBooks(82_000, story);
    for (const itemId of items) story.votes(itemId, 'FOR', 1, 2, 3);
    expect(story.ends(items[0]!)).toEqual(['PASSED', 'MOOT']);
  });

  it('passes after the accounts of the same meeting, even if its votes were confirmed before theirs', () => {
    const story = withBooks(84_000).elects();
    const items = story.begins(story.calls([accounts(84_000), pays(4_000)], { byTellers: true }));
    for (const itemId of items.toReversed()) {
      const count = { itemId, votesFor: 4, votesAgainst: 0, abstained: 0, evidence: paper };
      const { reportId } = story.does(ReportVotes, count, coordinator).events.at(-1)!.data as { reportId: string };
      story.does(ConfirmVotes, { reportId }, officer);
    }
    expect(story.ends(items[0]!)).toEqual(['PASSED', 'PASSED']);
  });

  it('can’t exceed what the books show, even when the consortium is dissolved', () => {
    const story = withBooks(84_000);
    expect(story.decides({ subject: 'DISSOLVE' }, accounts(84_001))).toEqual(['PASSED', 'MOOT']);
    expect(story.decides(accounts(84_000))).toEqual(['PASSED']);
  });
});
