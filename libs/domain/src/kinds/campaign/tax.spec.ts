import { CampaignStory, etb, idIn, paper, supplierId, treasurer } from '../../testing';
import { EndCampaign, RecordCampaignCost } from '.';

const cost = { line: 'Stands', amount: etb(1_800), supplierId, evidence: paper };

function holdFair(contribution: number, grant: number, taxRate: string) {
  const story = new CampaignStory().budgets(1_800).raises(contribution, grant);
  const costId = idIn(story.does(RecordCampaignCost, { ...cost, taxRate }, treasurer), 'costId');
  story.does(EndCampaign, { enterpriseIds: [...story.members] });
  return { story, costId };
}

describe('Three stands for 1,500 plus 300 of tax', () => {
  it.each([
    [600, 0, 0],
    [400, 600, 200],
    [50, 1_650, 500],
  ])('are compared at 500 each, if each member pays %d and a grant %d', (contribution, grant, subsidy) => {
    const { story } = holdFair(contribution, grant, '0.2');
    expect(story.campaign.ended?.parts[0]).toMatchObject({ cost: etb(500), subsidy: etb(subsidy) });
    expect(story.owes(supplierId)).toBe(-1_800_00);
  });

  it('are compared again if only the rate is corrected', () => {
    const { story, costId } = holdFair(600, 0, '0');
    story.does(RecordCampaignCost, { ...cost, taxRate: '0.2', corrects: costId }, treasurer);
    expect(story.campaign.ended?.parts[0]?.cost).toEqual(etb(500));
  });
});
