import { days, later } from '@jointly/kernel';
import { CampaignStory, etb, idIn, municipality, paper } from '../testing';
import { RecordCampaignCost } from '../kinds/campaign';
import { OpenFunding, RecordGrant } from '.';

const code = ({ refusal }: { readonly refusal: { readonly code: string } | undefined }) => refusal?.code;

describe('A grant', () => {
  it('can’t be withdrawn while it is paid, also if the grantor has no account', () => {
    const story = new CampaignStory().budgets(2_100);
    story.does(OpenFunding, { target: etb(2_100), closesAt: later(story.world.now, days(10)) });
    const grant = { grantor: 'Ministry', goesBack: 'FIRST', amount: etb(1_200), evidence: paper } as const;
    const obligationId = idIn(story.does(RecordGrant, grant), 'grantId');
    const paymentId = idIn(story.pay('association', 1_200_00, { obligationId }), 'itemId');
    expect(code(story.withdrawsGrant())).toBe('GRANT_SETTLED');
    story.reverse('association', paymentId);
    expect(story.openOn('association')).toEqual({ [obligationId]: 1_200_00 });
    expect(code(story.withdrawsGrant())).toBeUndefined();
    expect(story.openOn('association')).toEqual({});
  });

  it('is no longer owed once it is withdrawn, also after the campaign was ended twice with rising costs', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    for (const spent of [1_500, 300]) {
      story.spends(spent);
      story.ends();
    }
    story.withdrawsGrant();
    expect(story.owes(municipality)).toBe(0);
  });
});

it('A grant of 500 from a grantor without an account is not set off against a cost of 500 without a supplier', () => {
  const story = new CampaignStory().budgets(2_100);
  story.does(OpenFunding, { target: etb(2_100), closesAt: later(story.world.now, days(10)) });
  const amount = etb(500);
  const grantId = idIn(
    story.does(RecordGrant, { grantor: 'Ministry', goesBack: 'FIRST', amount, evidence: paper }),
    'grantId',
  );
  const costId = idIn(story.does(RecordCampaignCost, { line: 'Stands', amount, evidence: paper }), 'costId');
  expect(story.openOn('association')).toEqual({ [grantId]: 500_00, [costId]: -500_00 });
  story.pay('association', 500_00, { obligationId: grantId });
  expect(story.openOn('association')).toEqual({ [costId]: -500_00 });
  story.pay('association', 500_00, { obligationId: costId, direction: 'OUT' });
  expect(story.openOn('association')).toEqual({});
});
