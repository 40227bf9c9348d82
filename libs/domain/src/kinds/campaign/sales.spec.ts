import { withWithdrawal } from '../../authority/withdrawing';
import { CampaignStory, delegateOf, etb, memberId, verifier } from '../../testing';
import { RejectCampaignSales, ReportCampaignSales, VerifyCampaignSales } from '.';

const enterpriseId = memberId(1);
const delegate = delegateOf(enterpriseId);
const report = (birr: number) => ({ enterpriseId, amount: etb(birr) });

/** A verifier has confirmed sales of 500. The member then reports these amounts, and withdraws the last one. */
function correctedAndWithdrawn(...amounts: number[]) {
  const story = new CampaignStory().budgets(2_100).raises(700, 0);
  story.does(ReportCampaignSales, report(500), delegate);
  story.does(VerifyCampaignSales, report(500), verifier);
  for (const birr of amounts) story.does(ReportCampaignSales, report(birr), delegate);
  story.does(withWithdrawal(RejectCampaignSales) as typeof RejectCampaignSales, report(amounts.at(-1) ?? 0), delegate);
  return story;
}

describe('A withdrawn correction of verified sales', () => {
  it('restores the verified report, also after several corrections', () => {
    const story = correctedAndWithdrawn(900, 800);
    expect(story.tries(VerifyCampaignSales, report(500), verifier).refusal?.code).toBe('ALREADY_DECIDED');
    expect(story.world.facts().slice(-2)).toMatchObject([
      { stage: 'REALISED', jointCost: etb(500) },
      { stage: 'VERIFIED', jointCost: etb(500) },
    ]);
  });

  it('does not restore an earlier report that the member had withdrawn', () => {
    const story = correctedAndWithdrawn(0, 800);
    expect(story.tries(VerifyCampaignSales, report(500), verifier).refusal?.code).toBe('NOT_FOUND');
  });
});
