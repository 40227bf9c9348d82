import { decides } from '../../catalogue/own-firm/officers.fixture';
import { RecordPartyInterest } from '../../parties/supplier/commands';
import { fundingStream } from '../../framework/streams';
import {
  CorrectFundingTarget,
  CorrectPledge,
  currentFunding,
  MoveFundingDeadline,
  OpenFunding,
  Pledge,
} from '../../funding';
import {
  CampaignStory,
  coordinator,
  delegateOf,
  etb,
  january,
  memberId,
  paper,
  supplierId,
  testAssociation,
  treasurer,
} from '../../testing';
import { EndCampaign, ProposeCampaignBudget, type FairTerms } from '.';

const terms = { place: 'Quito', heldAt: january(25, '00:00'), closesAt: january(20, '00:00'), minimumMembers: 4 };
const open = (changes?: Partial<FairTerms>) => new CampaignStory({ members: 6 }, { ...terms, ...changes });

const correct = (story: CampaignStory, changes: Partial<FairTerms>) =>
  story.tries(ProposeCampaignBudget, {
    lines: [...story.campaign.lines],
    fair: { ...terms, ...changes },
    assetIds: [],
    evidence: paper,
  });

function passTo({ world, id }: CampaignStory, day: number): void {
  world.now = january(day, '00:00');
  world.tick(fundingStream(testAssociation, id));
}

function afterFair(story = open().joins(6)): CampaignStory {
  passTo(story, 26);
  return story;
}

const listOwed = ({ fund }: CampaignStory) =>
  [...currentFunding(fund).contributions.values()].map(({ owed }) => owed?.minor ?? 0);
const cost = (birr: number) => ({ line: 'Stands', amount: etb(birr), supplierId, evidence: paper });

describe('A fair', () => {
  it.each([
    [6, 150_00],
    [4, 225_00],
    [3, 0],
  ])('that %i members join bills each %i', (count, minor) => {
    expect(listOwed(afterFair(open().joins(count)))).toEqual(Array(count).fill(minor));
  });

  it('needs its members even if a grant fills the gap', () => {
    const story = open().joins(3);
    story.grants(500);
    expect(currentFunding(afterFair(story).fund).outcome).toBe('FAILED');
  });

  it('rounds its pledge up, and refuses other amounts', () => {
    const story = open({ minimumMembers: 7 });
    const { refusal } = story.tries(Pledge, { enterpriseId: memberId(1), amount: etb(128) }, delegateOf(memberId(1)));
    expect(refusal?.message).toContain('must be 128.58');
  });

  it.each([
    [1, 900, 'amount'],
    [1, 100, 'amount'],
    [1, 0, undefined],
    [6, 900, 'amount'],
    [6, 225, undefined],
  ])('keeps equal shares if the pledge of member %i is corrected to %i', (member, birr, field) => {
    const pledge = { enterpriseId: memberId(member), amount: etb(birr), evidence: paper };
    const { refusal, events } = afterFair(open().joins(5)).tries(CorrectPledge, pledge);
    expect([refusal?.field, events.length > 0]).toEqual([field, !field]);
  });

  it.each([{}, { costs: [cost(900)] }, { enterpriseIds: [memberId(1)] }])(
    'can only be called off while members can join (%#)',
    (ending) => {
      const story = open().joins(6);
      expect(story.tries(EndCampaign, ending).refusal?.message).toContain('funding is closed');
      expect(story.tries(EndCampaign, { ...ending, reason: 'The hall is shut.' }).refusal).toBeUndefined();
    },
  );

  it('counts all who joined, unless its end names others', () => {
    const story = afterFair(open().joins(5));
    story.does(EndCampaign, { costs: [cost(900)] });
    expect(story.campaign.ended?.parts.map(({ alone }) => alone)).toEqual(Array(5).fill(etb(400)));
    story.does(EndCampaign, { enterpriseIds: [] });
    story.does(EndCampaign, {});
    expect(story.campaign.ended?.enterpriseIds).toEqual([]);
  });

  it.each([true, false])('is restored by two people after a wrong cancellation (ended before: %s)', (wasEnded) => {
    const story = afterFair();
    story.pay(memberId(1), 150_00, { direction: 'IN' });
    const spent = story.spends(720);
    if (wasEnded) story.ends();
    story.ends('The wrong fair.');
    story.voids(spent);
    const ending = { campaignId: story.id, costs: [cost(720)] };
    expect(story.world.ask(EndCampaign, ending, coordinator).events[0]?.type).toBe('ChangeProposed');
    story.does(EndCampaign, { ...ending, happenedAt: terms.heldAt });
    expect(story.campaign.ended?.parts).toMatchObject(Array(6).fill({ alone: etb(400), cost: etb(120) }));
    expect([story.owes(memberId(1)), story.owes(memberId(2)), story.left]).toEqual([-30_00, 120_00, 0]);
  });

  it('stays cancelled if nobody was billed', () => {
    const story = open().joins(6);
    story.ends('The hall is shut.');
    expect(story.tries(EndCampaign, {}).refusal?.field).toBe('reason');
  });

  it('lets nobody change its approved terms alone', () => {
    const story = open();
    const closesAt = january(30, '00:00');
    expect(story.tries(MoveFundingDeadline, { closesAt }).refusal?.code).toBe('INVALID_INPUT');
    expect(story.tries(CorrectFundingTarget, { target: etb(1) }).refusal?.code).toBe('INVALID_INPUT');
    expect(afterFair(story).tries(OpenFunding, { target: etb(1), closesAt }).refusal?.code).toBe('NOTHING_TO_FUND');
  });

  it('keeps its pledges after a new place, and asks again after a new price', () => {
    const story = open().joins(2);
    story.approves(correct(story, { place: 'Ibarra', closesAt: january(21, '00:00') }));
    expect(currentFunding(story.fund).closesAt).toBe(january(21, '00:00'));
    expect(listOwed(story)).toHaveLength(2);
    story.approves(story.proposes({ name: 'Stands', amount: etb(1000) }));
    expect(story.campaign.fair?.place).toBe('Ibarra');
    expect(currentFunding(story.fund).fixedPledge).toEqual(etb(250));
    expect(listOwed(story)).toEqual([]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('can be tried again with a later deadline, but not approved with a past one', () => {
    const story = open().joins(3);
    const waiting = correct(story, { minimumMembers: 3 });
    passTo(story, 21);
    expect(story.approves(waiting).refusal?.code).toBe('DEADLINE_PASSED');
    expect(correct(story, { closesAt: january(28, '00:00') }).refusal?.field).toBe('fair.closesAt');
    story.approves(correct(story, { minimumMembers: 3, closesAt: january(23, '00:00') }));
    expect(listOwed(afterFair(story.joins(3, 300)))).toEqual([300_00, 300_00, 300_00]);
  });
});

describe('The costs that come with a campaign’s end', () => {
  it('count on the day of the fair, and without tax in the savings', () => {
    const story = afterFair();
    story.does(EndCampaign, { costs: [{ ...cost(720), taxRate: '0.2' }], enterpriseIds: [...story.members] });
    expect(listOwed(story)).toEqual(Array(6).fill(120_00));
    expect(story.campaign.ended?.parts[0]).toMatchObject({ alone: etb(400), cost: etb(100) });
    expect(story.campaign.costs.first()?.tradedAt).toBe(terms.heldAt);
    expect(story.left).toBe(0);
  });

  it('are not approved by an officer with an interest in their supplier', () => {
    const story = afterFair();
    story.world.ask(RecordPartyInterest, { supplierId, reason: 'My brother owns it.' }, treasurer);
    const ending = story.world.ask(EndCampaign, { campaignId: story.id, costs: [cost(1400)] }, coordinator);
    expect(decides(story, ending, treasurer)).toBe('CONFLICT_OF_INTEREST');
  });

  it('are not recorded twice', () => {
    const story = afterFair();
    story.does(EndCampaign, { costs: [cost(300), cost(300)] });
    expect(story.tries(EndCampaign, { costs: [cost(1), cost(300)] }).refusal?.field).toBe('costs.1.amount');
    expect(story.spends(300).refusal).toBeUndefined();
  });

  it.each([[[500, 401]], [[449]]])('wait for a second person if they are %j', (amounts) => {
    const story = afterFair();
    const { events } = story.world.ask(EndCampaign, { campaignId: story.id, costs: amounts.map(cost) }, coordinator);
    expect(events[0]?.type).toBe('ChangeProposed');
  });

  it.each([{ line: 'Van' }, { amount: etb(0) }, { supplierId: 'supplier_none' }])('are refused with %j', (wrong) => {
    const { refusal } = afterFair().tries(EndCampaign, { costs: [cost(1), { ...cost(700), ...wrong }] });
    expect(refusal?.field).toBe(`costs.1.${Object.keys(wrong)[0]}`);
  });
});
