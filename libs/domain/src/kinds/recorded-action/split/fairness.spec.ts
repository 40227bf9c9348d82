import { daysBefore } from '@jointly/kernel';
import { ObjectToRecordedAction } from '..';
import { coordinator, delegateOf, etb, memberId, SplitStory } from '../../../testing';

function confirmedSplit(): SplitStory {
  const story = new SplitStory();
  expect(story.splits().refusal ?? story.approves().refusal ?? story.confirms(2).refusal).toBeUndefined();
  return story;
}

describe('The author of a split', () => {
  it.each(['title', 'partyName'])('can put no link into %s', (field) => {
    const { refusal } = new SplitStory().splits({ [field]: 'Renew at https://evil.example' });
    expect(refusal).toMatchObject({ code: 'NOT_PLAIN_TEXT', field });
  });

  it.each([
    { title: 'Something else' },
    { payTo: 'Another account' },
    { happenedAt: daysBefore(new SplitStory().world.now, 40) },
    { shopPrice: etb(900_000) },
  ])('needs new confirmations after changing %j', (changes) => {
    const story = confirmedSplit();
    story.splits({ corrects: story.id, ...changes });
    story.approves();
    if (changes.shopPrice) story.approves(coordinator);
    expect(story.record.current?.parts.map(({ answer }) => answer)).toEqual(['CONFIRMED', 'NONE', 'NONE']);
  });

  it('can object only to the officers’ version', () => {
    const story = confirmedSplit();
    const objection = { enterpriseId: memberId(1), reason: 'Not us.' };
    const object = () => story.tries(ObjectToRecordedAction, objection, delegateOf(memberId(1)));
    expect(object().refusal?.field).toBe('enterpriseId');
    story.corrects({});
    expect(object().refusal).toBeUndefined();
  });
});
