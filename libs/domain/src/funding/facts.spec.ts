import type { NewFact } from '@jointly/kernel';
import { AssetStory, delegateOf, etb, memberId, monday, supplierId } from '../testing';
import { RecordAssetCost } from '../kinds/shared-asset';
import { CancelFunding, CloseFunding, WithdrawPledge } from '.';

const first = memberId(1);
const second = memberId(2);

const facts = <Name extends NewFact['fact']>(story: AssetStory, name: Name) => {
  const isOfThatName = (fact: NewFact): fact is Extract<NewFact, { fact: Name }> => fact.fact === name;
  return story.world.facts(story.of(/^funding-/)).filter(isOfThatName);
};

describe('the facts of a funding', () => {
  const opened = () => {
    return new AssetStory({ until: 'REGISTERED' }).opensFunding(1000, monday('18:00'));
  };
  it('record a member’s pledge, and a later pledge replaces the earlier one', () => {
    const story = opened();
    for (const birr of [400, 600]) story.pledges(1, birr);
    const [made, replaced] = facts(story, 'committed');
    expect(replaced).toMatchObject({ value: etb(600), binding: true, supersedes: made!.id });
    expect(facts(story, 'responded')).toHaveLength(1);
    expect(facts(story, 'exposure').at(-1)).toMatchObject({ value: etb(600) });
  });

  it('record that a withdrawn pledge binds nobody', () => {
    const story = opened();
    story.pledges(1, 400);
    story.does(WithdrawPledge, { enterpriseId: first }, delegateOf(first));
    const [made, takenBack] = facts(story, 'committed');
    expect(takenBack).toMatchObject({ binding: false, supersedes: made!.id });
    expect(facts(story, 'exposure').at(-1)).toMatchObject({ value: etb(0) });
  });

  it('link the members who pledged in the members’ network once the target is reached', () => {
    const story = opened();
    story.pledges(1, 400);
    story.pledges(2, 600);
    story.at(monday('18:00'));
    const action = { kind: 'sharedAsset', id: story.id, part: story.funding.fundingId };
    expect(facts(story, 'tie')).toMatchObject([{ parties: [first, second], action }]);
    expect(facts(story, 'committed').every(({ binding }) => binding)).toBe(true);
  });

  it('record the pledges as not binding if the target is missed', () => {
    const story = opened();
    story.pledges(1, 100);
    story.pledges(2, 200);
    story.at(monday('18:00'));
    expect(facts(story, 'committed').slice(2)).toMatchObject([
      { enterprise: first, binding: false },
      { enterprise: second, binding: false },
    ]);
    expect(new Set(facts(story, 'committed').map(({ id }) => id)).size).toBe(4);
    expect(facts(story, 'tie')).toEqual([]);
  });

  it('update a member’s committed amount when its pledge is charged and when the funding is cancelled', () => {
    const story = opened();
    for (const member of [1, 2]) story.pledges(member, 1000);
    story.does(CloseFunding, {});
    story.does(RecordAssetCost, { category: 'OTHER', variable: false, amount: etb(100), supplierId });
    story.pay(supplierId, 100_00);
    story.does(CancelFunding, { reason: 'The dealer is bankrupt.' });
    const own = facts(story, 'committed').filter(({ enterprise }) => enterprise === first);
    expect(own.map(({ value }) => value)).toEqual([etb(1000), etb(500), etb(50)]);
    expect(own.map(({ supersedes }) => supersedes)).toEqual([undefined, own[0]!.id, own[1]!.id]);
  });
});
