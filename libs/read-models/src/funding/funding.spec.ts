import { CancelFunding, CloseFunding, RecordAssetCost, WithdrawGrant, WithdrawPledge } from '@jointly/domain';
import {
  AssetStory,
  CampaignStory,
  delegateOf,
  etb,
  idIn,
  january,
  memberId,
  supplierId,
} from '@jointly/domain/testing';
import { days, later } from '@jointly/kernel';
import { lookAt, sealed } from '../testing/look-at';

const first = memberId(1);
const second = memberId(2);
const closesAt = january(20, '00:00');
const opened = () => new AssetStory({ until: 'REGISTERED' }).opensFunding(900, closesAt);
const shownOf = (story: AssetStory) => lookAt(story, ({ fundings }) => fundings.ofAction(story.id));

describe('The funding of a joint action', () => {
  it('shows how much of a grant was used, even if nothing is refunded', async () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    story.spends(2_100);
    story.ends();
    const [funding] = await lookAt(story, ({ fundings }) => fundings.ofAction(story.id));
    expect(funding!.grants).toMatchObject([{ borne: etb(1_200) }]);
  });

  it('lists each pledge and grant, with totals', async () => {
    const story = opened();
    story.pledges(1, 300);
    story.pledges(2, 100);
    story.pledges(1, 600);
    story.does(WithdrawPledge, { enterpriseId: second }, delegateOf(second));
    story.grants(400);
    const paid = story.at(closesAt).pay(first, 500_00);
    const [funding] = await shownOf(story);
    expect(funding).toMatchObject({
      pledged: etb(600),
      granted: etb(400),
      members: 1,
      outcome: 'REACHED',
      closedAt: closesAt,
      grants: [{ grantor: { field: sealed('Ministry of Industry') }, partyId: null, isPaid: false }],
    });
    const called = { amount: etb(600), called: etb(500), dueAt: later(closesAt, days(30)) };
    expect(funding!.pledges).toMatchObject([
      { enterpriseId: second, status: 'WITHDRAWN', chargeId: null },
      { enterpriseId: first, status: 'RECEIVED', ...called },
    ]);
    story.reverse(first, paid.events[0]!.data['itemId'] as string);
    expect((await shownOf(story))[0]!.pledges[1]).toMatchObject({ status: 'CALLED' });
  });

  it('counts no grant that was withdrawn', async () => {
    const story = opened();
    story.grants(400);
    const grantId = idIn(story.grants(50), 'grantId');
    story.does(WithdrawGrant, { grantId, reason: 'No budget.' });
    expect(await shownOf(story)).toMatchObject([{ granted: etb(400), grants: [{ amount: etb(400) }] }]);
  });

  it('shows an attempt that missed its target as failed, separately from the next attempt', async () => {
    const story = opened();
    story.pledges(1, 300);
    story.at(closesAt).opensFunding(900, january(30, '00:00')).grants(50);
    expect(await shownOf(story)).toMatchObject([
      { outcome: 'FAILED', granted: etb(0), pledges: [{ status: 'NOT_CALLED', chargeId: null }] },
      { id: story.funding.fundingId, outcome: null, granted: etb(50), pledges: [] },
    ]);
  });

  it('shows each refund and each part of the loss when it is cancelled', async () => {
    const story = opened();
    for (const member of [1, 2]) story.pledges(member, 300);
    story.grants(300);
    story.does(CloseFunding, {});
    story.does(RecordAssetCost, { category: 'OTHER', variable: false, amount: etb(100), supplierId });
    story.pay(supplierId, 100_00);
    story.does(CancelFunding, { reason: 'The dealer is bankrupt.' });
    expect(await shownOf(story)).toMatchObject([
      {
        outcome: 'CANCELLED',
        lost: etb(100),
        cancellationReason: { field: sealed('The dealer is bankrupt.') },
        pledges: [
          { status: 'RETURNED', called: etb(300), borne: etb(50) },
          { status: 'RETURNED', called: etb(300), borne: etb(50) },
        ],
        grants: [{ borne: etb(0) }],
      },
    ]);
  });
});
