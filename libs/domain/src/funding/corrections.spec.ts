import { daysAfter } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';
import {
  CampaignStory,
  coordinator,
  delegateOf,
  etb,
  idIn,
  memberId,
  municipality,
  paper,
  testAssociation,
  treasurer,
} from '../testing';
import {
  BridgeGrant,
  CloseFunding,
  CorrectFundingTarget,
  CorrectGrant,
  CorrectPledge,
  MoveFundingDeadline,
  OpenFunding,
  Pledge,
  WithdrawPledge,
} from '.';
import { fundingStream } from '../framework/streams';

const first = memberId(1);
const second = memberId(2);
const debts = (story: CampaignStory) => story.members.map((member) => story.owes(member) / 100);
const latest = (story: CampaignStory) => story.fund.fundings.last()!;
const grantIdOf = (story: CampaignStory) => [...latest(story).grants.keys()][0]!;

function open(): CampaignStory {
  const story = new CampaignStory().budgets(2_100);
  story.does(OpenFunding, { target: etb(2_100), closesAt: daysAfter(story.world.now, 10) });
  story.does(Pledge, { enterpriseId: first, amount: etb(700) }, delegateOf(first));
  return story;
}

function correctsPledge(story: CampaignStory, birr: number) {
  const recorded = story.does(CorrectPledge, { enterpriseId: first, amount: etb(birr), evidence: paper });
  const confirmation = { actionId: story.id, enterpriseId: first, wordId: idIn(recorded, 'wordId') };
  const confirm = allCommands.find(({ type }) => type === 'ConfirmFundingWord')!;
  return (actor = treasurer) => story.world.ask(confirm, confirmation, actor).refusal?.code;
}

describe('The deadline of a funding', () => {
  it('can be postponed, which keeps the pledges and lets members withdraw them after the old deadline', () => {
    const story = open();
    story.does(MoveFundingDeadline, { closesAt: daysAfter(story.world.now, 13) });
    story.world.now = daysAfter(story.world.now, 12);
    story.world.tick(fundingStream(testAssociation, story.id));
    expect([latest(story).outcome, latest(story).contributions.size]).toEqual([undefined, 1]);
    expect(story.tries(WithdrawPledge, { enterpriseId: first }, delegateOf(first)).refusal).toBeUndefined();
  });

  it('can’t move into the past, or once the funding has closed', () => {
    const story = open();
    expect(story.tries(MoveFundingDeadline, { closesAt: story.world.now }).refusal?.code).toBe('DEADLINE_PASSED');
    const closed = new CampaignStory().budgets(900).raises(300, 0);
    const closesAt = daysAfter(closed.world.now, 20);
    expect(closed.tries(MoveFundingDeadline, { closesAt }).refusal?.code).toBe('FUNDING_CLOSED');
  });
});

it('Correcting the target of a funding needs a second person’s approval once a member has pledged', () => {
  const story = open();
  story.approvesChanges = false;
  const proposed = story.does(CorrectFundingTarget, { target: etb(700) });
  expect(latest(story).target).toEqual(etb(2_100));
  story.world.approved(proposed);
  expect(latest(story).target).toEqual(etb(700));
});

describe('Correcting the target of a funding', () => {
  it('leaves members a day to withdraw before the funding closes', () => {
    const story = open();
    story.does(CorrectFundingTarget, { target: etb(700) });
    const closesAt = daysAfter(story.world.now, 0.5);
    expect(story.tries(MoveFundingDeadline, { closesAt }).refusal?.code).toBe('NO_TIME_TO_WITHDRAW');
    expect(story.tries(CloseFunding, {}).refusal?.code).toBe('TARGET_CORRECTED');
    story.world.now = daysAfter(story.world.now, 1);
    expect(story.tries(CloseFunding, {}).refusal).toBeUndefined();
  });

  it('changes what members owe for pledges already charged, once a second person has approved it', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    story.pay(first, 300_00);
    story.approvesChanges = false;
    const proposed = story.does(CorrectFundingTarget, { target: etb(1_800) });
    expect(debts(story)).toEqual([0, 300, 300]);
    story.world.approved(proposed);
    expect([debts(story), story.world.startOver()]).toEqual([[-100, 200, 200], []]);
  });

  it('makes nobody owe more than was pledged', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    story.does(CorrectFundingTarget, { target: etb(9_000) });
    expect(debts(story)).toEqual([300, 300, 300]);
  });

  it('postpones a deadline that is less than a day away to a full day from now', () => {
    const story = open();
    story.world.now = daysAfter(story.world.now, 9.5);
    story.does(CorrectFundingTarget, { target: etb(700) });
    expect(latest(story).closesAt).toBe(daysAfter(story.world.now, 1));
  });
});

describe('A grant whose amount is corrected', () => {
  it('counts as unpaid after an increase until the grantor has paid the difference', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    const isPaid = () => latest(story).grants.first()?.settled;
    story.pay(municipality, 1_200_00, { direction: 'IN' });
    story.does(CorrectGrant, { grantId: grantIdOf(story), amount: etb(1_500) });
    expect(isPaid()).toBe(false);
    story.pay(municipality, 300_00, { direction: 'IN' });
    expect([isPaid(), story.world.startOver()]).toEqual([true, []]);
  });

  it('is owed in its new amount at once while the funding is open', () => {
    const story = open();
    story.approvesChanges = false;
    story.does(CorrectGrant, { grantId: story.grants(12_000), amount: etb(1_200) });
    expect([story.owes(municipality), ...debts(story)]).toEqual([1_200_00, 0, 0, 0]);
  });

  it('changes what members owe for pledges already charged, once a second person has approved the correction', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    story.pay(first, 300_00);
    story.approvesChanges = false;
    const proposed = story.does(CorrectGrant, { grantId: grantIdOf(story), amount: etb(1_500) });
    expect(debts(story)).toEqual([0, 300, 300]);
    story.world.approved(proposed);
    expect([story.owes(municipality), ...debts(story)]).toEqual([1_500_00, -100, 200, 200]);
  });

  it('leaves all debts as they were if it is raised and then corrected back', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    for (const birr of [1_500, 1_200]) story.does(CorrectGrant, { grantId: grantIdOf(story), amount: etb(birr) });
    expect([story.owes(municipality), ...debts(story)]).toEqual([1_200_00, 300, 300, 300]);
    const isPaid = (birr: number) => story.pay(second, birr * 100) && latest(story).contributions.get(second)!.settled;
    expect([isPaid(200), isPaid(100)]).toEqual([false, true]);
  });

  it('never makes a member owe more than its pledge', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    story.does(CorrectGrant, { grantId: grantIdOf(story), amount: etb(120) });
    expect(debts(story)).toEqual([300, 300, 300]);
  });

  it('keeps its old amount, and the correction is refused, while a member is advancing the grant’s money', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    const grantId = grantIdOf(story);
    story.bridges(first);
    expect(story.tries(CorrectGrant, { grantId, amount: etb(900) }).refusal?.code).toBe('GRANT_ADVANCED');
    story.does(BridgeGrant, { grantId, evidence: paper });
    expect(story.tries(CorrectGrant, { grantId, amount: etb(900) }).refusal).toBeUndefined();
  });
});

describe('A pledge that is corrected after the pledges were charged', () => {
  it('changes every member’s contribution once another person has confirmed the signed paper', () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    const confirms = correctsPledge(story, 1_200);
    expect([confirms(coordinator), ...debts(story)]).toEqual(['SAME_PERSON', 300, 300, 300]);
    expect([confirms(), ...debts(story)]).toEqual([undefined, 600, 150, 150]);
  });

  it('stays unpaid if it is raised and then corrected back without any payment', () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    const isPaid = () => latest(story).contributions.get(first)?.settled;
    for (const birr of [1_200, 300]) correctsPledge(story, birr)();
    expect([isPaid(), ...debts(story)]).toEqual([false, 300, 300, 300]);
    story.pay(first, 300_00);
    expect([isPaid(), story.world.startOver()]).toEqual([true, []]);
  });

  it('raises no member’s contribution if the target is no longer reached', () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    correctsPledge(story, 30)();
    expect(debts(story)).toEqual([30, 300, 300]);
  });

  it('counts with its new amount when the campaign ends and unspent money is returned', () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    correctsPledge(story, 1_200)();
    story.spends(600);
    story.ends();
    expect(debts(story)).toEqual([400, 100, 100]);
  });

  it('can’t be corrected by the member itself', () => {
    const story = new CampaignStory().budgets(900).raises(300, 0);
    const pledge = { enterpriseId: first, amount: etb(30) };
    expect(story.tries(CorrectPledge, pledge, delegateOf(first)).refusal?.code).toBe('NOT_PERMITTED');
  });
});
