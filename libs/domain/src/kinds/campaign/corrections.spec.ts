import { daysAfter } from '@jointly/kernel';
import { OpenFunding, Pledge } from '../../funding';
import {
  CampaignStory,
  delegateOf,
  etb,
  idIn,
  memberId,
  paper,
  supplierId,
  treasurer,
  type Answer,
} from '../../testing';
import { ProposeCampaignBudget, RecordCampaignCost, spentOn } from '.';

const debts = (story: CampaignStory) => story.members.map((member) => story.owes(member) / 100);
const funded = () => new CampaignStory().budgets(2_100).raises(700, 0);

function corrects(story: CampaignStory, wrong: Answer, birr: number): Answer {
  const recorded = wrong.events.find(({ type }) => type === 'CampaignCostRecorded')!;
  const cost = { line: 'Stands', amount: etb(birr), supplierId, evidence: paper };
  return story.tries(RecordCampaignCost, { ...cost, corrects: recorded.data['costId'] as string }, treasurer);
}

describe('A corrected cost of a campaign', () => {
  it('replaces the wrong cost, and takes over the payments for it', () => {
    const story = funded();
    const wrong = story.spends(2_000);
    story.pay(supplierId, 1_200_00);
    corrects(story, wrong, 1_200);
    expect(story.openOn(supplierId)).toEqual({});
    expect(corrects(story, wrong, 1_300).refusal?.code).toBe('COST_VOIDED');
  });

  it('waits for a second person if the wrong cost exceeded its line, and the wrong cost counts until then', () => {
    const story = funded();
    const wrong = story.spends(12_000);
    story.agrees(wrong);
    const right = corrects(story, wrong, 1_200);
    expect(story.owes(supplierId)).toBe(-12_000_00);
    story.agrees(right);
    expect(story.owes(supplierId)).toBe(-1_200_00);
  });

  it('replaces an earlier correction that still waits', () => {
    const story = funded();
    const wrong = story.spends(2_000);
    const waiting = corrects(story, wrong, 22_000);
    corrects(story, wrong, 1_900);
    expect([story.agrees(waiting).refusal?.code, story.owes(supplierId)]).toEqual(['COST_VOIDED', -1_900_00]);
  });

  it('recalculates members’ costs and savings after the campaign has ended, as if it had been right at first', () => {
    const mended = funded();
    const right = funded();
    const wrong = mended.spends(2_100);
    right.spends(1_200);
    for (const story of [mended, right]) story.ends();
    corrects(mended, wrong, 1_200);
    expect(debts(mended)).toEqual([400, 400, 400]);
    expect(mended.campaign.ended).toMatchObject({ spent: etb(1_200), parts: right.campaign.ended!.parts });
  });

  it('keeps a cancelled campaign cancelled', () => {
    const story = funded();
    const wrong = story.spends(900);
    story.ends('The fair is off.');
    corrects(story, wrong, 90);
    expect([debts(story), story.campaign.ended?.parts]).toEqual([[30, 30, 30], []]);
    expect(story.campaign.ended?.reason).toBeDefined();
  });
});

it('Correcting what a stand would cost a member alone, after money was spent, is recorded as a late correction', () => {
  const story = funded();
  story.spends(1_200);
  story.ends();
  const budget = { lines: [{ name: 'Stands', amount: etb(2_100), alone: etb(600) }], assetIds: [], evidence: paper };
  expect(story.tries(ProposeCampaignBudget, budget).refusal?.code).toBe('LINE_SPENT_ON');
  const approved = story.approves(story.does(ProposeCampaignBudget, { ...budget, isCorrection: true }));
  expect(approved.events[0]!.data).toMatchObject({ correctedAfterSpending: ['Stands'] });
  expect(story.campaign.ended!.parts[0]).toMatchObject({ alone: etb(600), cost: etb(400) });
});

describe('A budget line with costs', () => {
  const lines = [
    { name: 'Booths', amount: etb(2_100), alone: etb(900) },
    { name: 'Posters', amount: etb(100) },
  ];
  const renames = (story: CampaignStory, formerName: string, name: string) =>
    story.tries(ProposeCampaignBudget, { lines, renamed: [{ formerName, name }], assetIds: [], evidence: paper });

  it('keeps its costs and its savings under a new name', () => {
    const story = funded();
    story.spends(1_200);
    story.ends();
    const { ended } = story.campaign;
    story.approves(renames(story, 'Stands', 'Booths'));
    expect([spentOn(story.campaign, 'Booths'), story.campaign.ended]).toEqual([1_200_00, ended]);
  });

  it('can’t be renamed to the name of another line, or to a name that is not in the new budget', () => {
    const story = funded();
    story.spends(1_200);
    const refused = ['Posters', 'Tents'].map((name) => renames(story, 'Stands', name).refusal?.field);
    expect(refused).toEqual(['renamed', 'renamed']);
  });
});

it('Calling off a campaign ends its open funding and drops a budget that waits for approval', () => {
  const story = new CampaignStory().budgets(900);
  story.does(OpenFunding, { target: etb(900), closesAt: daysAfter(story.world.now, 10) });
  story.does(Pledge, { enterpriseId: memberId(1), amount: etb(300) }, delegateOf(memberId(1)));
  const proposed = story.proposes({ name: 'Stands', amount: etb(800) });
  expect(story.ends('Opened twice.').events[0]!.data).toMatchObject({ lapsedBudgetId: idIn(proposed, 'budgetId') });
  expect([story.fund.fundings.last()!.outcome, story.approves(proposed).refusal?.code]).toEqual([
    'CANCELLED',
    'NOT_FOUND',
  ]);
});
