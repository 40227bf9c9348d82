import { daysAfter, money, systemActor } from '@jointly/kernel';
import { idIn, morning, receipt, Story, treasurer } from '../testing';
import { PostObligation } from '.';
import { ReverseItem } from './commands/correcting';
import { member } from './trust.fixture';

const party = { kind: 'MEMBER', id: member } as const;

function post(story: Story, itemId: string, minor: number, more = {}): void {
  const action = { kind: 'orderRound', id: `round_${itemId}` } as const;
  const fields = { itemId, action, dueAt: daysAfter(morning, 9) };
  story.does(PostObligation, { party, ...fields, amount: money(minor, story.currency), ...more }, systemActor);
}

/** Each gives the member this much credit by mistake, and returns what takes it back. */
const mistakes: Record<string, (story: Story, minor: number) => () => unknown> = {
  'a wrong credit'(story, minor) {
    post(story, 'wrong', -minor, { dueAt: daysAfter(morning, 10) });
    return () => post(story, 'mend', minor, { action: { kind: 'orderRound', id: 'round_wrong' }, undoes: 'wrong' });
  },
  'a wrong payment'(story, minor) {
    const entered = story.enter(member, minor, { direction: 'IN', evidence: receipt });
    story.confirm(entered);
    return () =>
      story.confirm(story.does(ReverseItem, { party, itemId: idIn(entered, 'itemId'), reason: 'Wrong.' }, treasurer));
  },
};

describe.each(Object.entries(mistakes))('A payout that waits for approval keeps its credit after %s', (_, err) => {
  const cases = [100, 400, 900].flatMap((minor) => ['earlier', 'later'].map((when) => [minor, when] as const));
  it.each(cases)('of %i that paid a bill of 500 which came %s', (minor, when) => {
    const story = new Story();
    post(story, 'credit', -200);
    const payout = story.enter(member, 200, { direction: 'OUT', evidence: receipt });
    story.world.now = daysAfter(morning, 21);

    if (when === 'earlier') post(story, 'bill', 500);
    const mend = err(story, minor);
    if (when === 'later') post(story, 'bill', 500);
    mend();

    const readOpen = () => ['credit', 'bill'].map((itemId) => story.account(member).items.get(itemId)?.open);
    expect(readOpen()).toEqual([200, 500]);
    story.confirm(payout);
    expect(readOpen()).toEqual([0, 500]);
  });
});
