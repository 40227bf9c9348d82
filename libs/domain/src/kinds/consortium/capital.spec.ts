import { days, later } from '@jointly/kernel';
import { CancelFunding, OpenFunding, Pledge, RecordGrant } from '../../funding';
import { ConsortiumStory, coordinator, delegateOf, etb, memberId, paper, secondTreasurer } from '../../testing';

const first = memberId(1);
const second = memberId(2);

const called = (story: ConsortiumStory, birr: number) => {
  const closesAt = later(story.world.now, days(30));
  expect(story.decides({ subject: 'CALL_CAPITAL', amount: etb(birr), closesAt })).toEqual(['PASSED']);
  return closesAt;
};
const pledges = (story: ConsortiumStory, enterpriseId: typeof first, birr: number) =>
  story.does(Pledge, { enterpriseId, amount: etb(birr) }, delegateOf(enterpriseId));

describe('The capital of a consortium', () => {
  it('is raised by a call for pledges, after which members owe what they pledged and get shares for it', () => {
    const story = new ConsortiumStory();
    const target = { actionId: story.id, target: etb(60_000), closesAt: later(story.world.now, days(30)) };
    expect(story.tries(OpenFunding, target).refusal?.code).toBe('DECIDED_BY_CONSORTIUM');
    const closesAt = called(story, 60_000);
    // The association's treasurer can't fill the company's call with a gift that never comes.
    const gift = { grantor: 'A ministry', amount: etb(60_000), goesBack: 'NEVER', evidence: paper } as const;
    expect(story.tries(RecordGrant, gift, secondTreasurer).refusal?.code).toBe('NOT_PERMITTED');
    pledges(story, first, 40_000);
    pledges(story, second, 20_000);
    story.at(closesAt);
    expect([first, second].map((member) => story.owes(member))).toEqual([40_000_00, 20_000_00]);
    expect(story.consortium.shares.toObject()).toMatchObject({ [first]: 3, [second]: 2 });
    const cancels = story.elects(coordinator).tries(CancelFunding, { reason: 'We change our minds.' });
    expect(cancels.refusal?.code).toBe('CAPITAL_STAYS');
  });

  it('is called only for whole shares, and the rest of a pledge is not owed', () => {
    const story = new ConsortiumStory();
    const closesAt = called(story, 50_000);
    for (const member of [first, second]) pledges(story, member, 30_000);
    story.at(closesAt);
    expect([first, second].map((member) => story.owes(member))).toEqual([20_000_00, 20_000_00]);
    expect(story.consortium.shares.toObject()).toMatchObject({ [first]: 2, [second]: 2 });
  });

  it('can’t be called for again while an earlier call for capital is open', () => {
    const story = new ConsortiumStory();
    const closesAt = called(story, 40_000);
    const again = { subject: 'CALL_CAPITAL', amount: etb(1), closesAt: later(closesAt, days(30)) } as const;
    expect(story.calls([again]).refusal?.code).toBe('CAPITAL_CALL_OPEN');
    for (const member of [first, second]) pledges(story, member, 20_000);
    story.at(closesAt);
    expect(story.calls([{ ...again, closesAt: later(closesAt, days(60)) }]).refusal).toBeUndefined();
    expect(story.world.facts().filter(({ fact }) => fact === 'tie')).toEqual([]);
  });
});
