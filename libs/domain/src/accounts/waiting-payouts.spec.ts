import { daysAfter, money, systemActor } from '@jointly/kernel';
import { idIn, morning, receipt, Story, treasurer } from '../testing';
import { PostObligation } from '.';
import { ReverseItem } from './commands/correcting';
import { member } from './trust.fixture';

const party = { kind: 'MEMBER', id: member } as const;

function post(story: Story, itemId: string, minor: number, more = {}): void {
  const fields = { itemId, action: { kind: 'orderRound', id: `round_${itemId}` }, dueAt: daysAfter(morning, 9) };
  story.does(PostObligation, { party, ...fields, amount: money(minor, story.currency), ...more }, systemActor);
}

/** Each gives the member this much credit by mistake, and then takes it back. */
const mistakes: Record<string, (story: Story, minor: number) => void> = {
  'a wrong credit'(story, minor) {
    post(story, 'wrong', -minor);
    post(story, 'mend', minor, { action: { kind: 'orderRound', id: 'round_wrong' }, undoes: 'wrong' });
  },
  'a wrong payment'(story, minor) {
    const entered = story.enter(member, minor, { direction: 'IN', evidence: receipt });
    story.confirm(entered);
    story.confirm(story.does(ReverseItem, { party, itemId: idIn(entered, 'itemId'), reason: 'Wrong.' }, treasurer));
  },
};

describe.each(Object.entries(mistakes))('A payout that waits for approval keeps its credit after %s', (_, err) => {
  it.each([100, 400, 900])('of %i that paid a bill of 500', (minor) => {
    const story = new Story();
    post(story, 'credit', -200);
    const payout = story.enter(member, 200, { direction: 'OUT', evidence: receipt });
    post(story, 'bill', 500);

    err(story, minor);

    const readOpen = () => ['credit', 'bill'].map((itemId) => story.account(member).items.get(itemId)?.open);
    expect(readOpen()).toEqual([200, 500]);
    story.confirm(payout);
    expect(readOpen()).toEqual([0, 500]);
  });
});
