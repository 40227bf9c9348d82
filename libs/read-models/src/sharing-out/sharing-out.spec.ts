import { ApproveDistribution, ProposeDistribution, RejectDistribution } from '@jointly/domain';
import { AssetStory, committee, etb, idIn, memberId, tomorrow, treasurer } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const first = memberId(1);
const shownOf = (story: AssetStory) => lookAt(story, ({ distributions }) => distributions.ofAction(story.id));

it('The distributions of a surplus are listed with their status: approved, rejected or taken back', async () => {
  const story = new AssetStory();
  story.uses(1, tomorrow(8), tomorrow(12));
  story.pay(first, 800_00);
  const proposes = (data = {}) => ({
    distributionId: idIn(story.does(ProposeDistribution, data, treasurer), 'distributionId'),
  });
  story.does(RejectDistribution, proposes(), committee);
  const shared = proposes();
  story.does(ApproveDistribution, shared, committee);
  const parts = [{ enterpriseId: first, weight: 800_00, interest: etb(0), amount: etb(800) }];
  const by = { proposedById: treasurer, decidedById: committee };
  const proposed = { received: etb(800), spent: etb(0), surplus: etb(800), method: 'USE', parts, ...by };
  expect(await shownOf(story)).toMatchObject([
    { status: 'REJECTED', ...proposed },
    { id: shared.distributionId, status: 'APPROVED', ...proposed },
  ]);
  story.does(ApproveDistribution, proposes({ undoes: shared.distributionId }), committee);
  expect((await shownOf(story)).map(({ status }) => status)).toEqual(['REJECTED', 'TAKEN_BACK', 'APPROVED']);
});
