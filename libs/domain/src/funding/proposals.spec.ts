import { OpenFunding, Pledge } from '.';
import { approvalsIn, AssetStory, coordinator, etb, memberId, paper, tomorrow } from '../testing';

test('The approver of a pledge recorded from a signed form sees the earlier pledge that it replaces', () => {
  const story = new AssetStory();
  story.does(OpenFunding, { target: etb(1000), closesAt: tomorrow(12) });
  story.pledges(1, 400);
  story.does(Pledge, { enterpriseId: memberId(1), amount: etb(40), evidence: paper }, coordinator);
  const { changes } = approvalsIn(story.world).at(-1) ?? {};
  expect(changes?.find(({ field }) => field === 'amount')).toMatchObject({
    before: [{ value: etb(400) }],
    after: [{ value: etb(40) }],
  });
});
