import { days, later } from '@jointly/kernel';
import { CampaignStory, etb, idIn, municipality, paper } from '../../testing';
import { OpenFunding, RecordGrant } from '.';

const code = ({ refusal }: { readonly refusal: { readonly code: string } | undefined }) => refusal?.code;

describe('A grant', () => {
  it('is not withdrawn once it came in, also from who has no account', () => {
    const story = new CampaignStory().budgets(2_100);
    story.does(OpenFunding, { target: etb(2_100), closesAt: later(story.world.now, days(10)) });
    const grant = { grantor: 'Ministry', goesBack: 'FIRST', amount: etb(1_200), evidence: paper } as const;
    const obligationId = idIn(story.does(RecordGrant, grant), 'grantId');
    story.pay('association', 1_200_00, { obligationId });
    expect(code(story.withdrawsGrant())).toBe('GRANT_SETTLED');
  });

  it('is owed no more once it is withdrawn, also where the campaign cost more at last than at first', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    for (const spent of [1_500, 300]) {
      story.spends(spent);
      story.ends();
    }
    story.withdrawsGrant();
    expect(story.owes(municipality)).toBe(0);
  });
});
