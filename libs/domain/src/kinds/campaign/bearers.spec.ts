import type { PoolTotalsState } from '../../accounts/pool';
import { listProposalChanges } from '../../catalogue/changes';
import { sharingOutStream } from '../../framework/streams';
import { AddLateGrant, CloseFunding, CorrectFundingTarget, CorrectGrant, WithdrawGrant } from '../../funding';
import {
  CampaignStory,
  etb,
  idIn,
  january,
  memberId,
  paper,
  supplierId,
  testAssociation,
  type Answer,
} from '../../testing';
import {
  describeBearersAtEnd,
  describeBearersWithCost,
  describeBearersWithGrant,
  EndCampaign,
  ProposeCampaignBudget,
} from '.';

const terms = { place: 'Quito', heldAt: january(25, '08:00'), closesAt: january(20, '00:00'), minimumMembers: 4 };
const cost = (birr: number) => ({ line: 'Stands', amount: { ...etb(birr) }, supplierId, evidence: paper });

/** Four members are billed 200 each, the town grants 100, and a deposit of 300 is invoiced. */
function prepare(): CampaignStory {
  const story = new CampaignStory({ members: 4 }, terms).joins(4);
  story.grants(100);
  story.does(CloseFunding, {});
  story.spends(300);
  story.world.now = january(28, '08:00');
  return story;
}

const moneyOf = ({ fund, world, id }: CampaignStory) => ({
  fund,
  pool: world.state<PoolTotalsState>(sharingOutStream(testAssociation, id)),
});

/** The old and the new values of a proposal, by field. */
function listValues({ world }: CampaignStory, { events }: Answer) {
  const event = events.at(-1)!;
  const changes = listProposalChanges(event, { state: world.state(event.stream), now: world.now });
  return Object.fromEntries(
    changes.map(({ field, before, after }) => [field, [...before, ...after].map(({ value }) => value)]),
  );
}

describe('Whoever approves', () => {
  const byAll = { borneByMembers: etb(800), borneByGrantors: etb(100), borneByAssociation: etb(30) };

  it.each([
    [630, byAll],
    [550, { borneByMembers: etb(800), borneByGrantors: etb(50), returnedMoney: etb(50) }],
  ])('an end with further costs of %i sees who bears them, and what goes back', (birr, expected) => {
    const story = prepare();
    expect(describeBearersAtEnd(story.campaign, moneyOf(story), { costs: [cost(birr)] })).toEqual(expected);
  });

  it('a cost above the budget sees who bears all costs then', () => {
    const story = prepare();
    const costId = idIn(story.spends(630), 'costId');
    expect(describeBearersWithCost(story.campaign, moneyOf(story), costId)).toEqual({ spent: etb(930), ...byAll });
  });

  it('an end or a later cost sees that a lost advance is borne too', () => {
    const story = prepare();
    const advance = story.pay(supplierId, 400_00, { advanceFor: { kind: 'campaign', id: story.id } });
    story.ends('The hall is shut.');
    story.writeOff(supplierId, idIn(advance, 'itemId'));
    const lost = { lostBesideCosts: etb(100) };
    const shown = describeBearersAtEnd(story.campaign, moneyOf(story), {});
    expect(shown).toEqual({ ...lost, borneByMembers: etb(400), returnedMoney: etb(500) });
    story.ends('The hall is shut.');
    expect(story.owes(memberId(1))).toBe(100_00);
    const costId = idIn(story.spends(630), 'costId');
    expect(describeBearersWithCost(story.campaign, moneyOf(story), costId)).toMatchObject({
      ...lost,
      borneByAssociation: etb(130),
    });
  });

  it.each([
    [true, 27, [terms.heldAt, january(27, '08:00')]],
    [true, 25, undefined],
    [false, 27, undefined],
  ])('a fair’s day is told only if the books move (ended: %s, day: %i)', (hasEnded, day, expected) => {
    const story = prepare();
    if (hasEnded) story.does(EndCampaign, { costs: [cost(600)] });
    const fair = { ...terms, heldAt: january(day, '08:00') };
    const budget = { lines: [...story.campaign.lines], fair, assetIds: [], evidence: paper };
    expect(listValues(story, story.does(ProposeCampaignBudget, budget))['countsInBooksAt']).toEqual(expected);
  });
});

describe('A late grant of 60 has lowered four shares from 200 to 185, and was a mistake.', () => {
  const reason = 'It was entered by mistake.';

  function addLateGrant(story: CampaignStory): string {
    story.does(AddLateGrant, { grantor: 'A bank', amount: etb(60), goesBack: 'FIRST', evidence: paper });
    return [...story.fund.fundings.last()!.grants.keys()].at(-1)!;
  }

  it('Before the end, the approver of its withdrawal sees what is missing', () => {
    const story = prepare();
    const grantId = addLateGrant(story);
    story.approvesChanges = false;
    const withdrawal = listValues(story, story.does(WithdrawGrant, { grantId, reason }));
    expect(withdrawal).toMatchObject({ allContributions: [etb(740)], missingForAssociation: [etb(60)] });
    const correction = listValues(story, story.does(CorrectGrant, { grantId, amount: etb(20) }));
    expect(correction['allContributions']).toEqual([etb(740), etb(780)]);
    expect(correction).not.toHaveProperty('missingForAssociation');
  });

  it('After the end, the approver sees what the association then bears, and the same target bills the members', () => {
    const story = prepare();
    story.does(EndCampaign, { costs: [cost(630)] });
    const grantId = addLateGrant(story);
    const predict = (input: object) => describeBearersWithGrant(story.campaign, story.fund, { grantId, ...input });
    expect(predict({ amount: etb(20) })).toMatchObject({ borneByMembers: etb(780), borneByAssociation: etb(30) });
    expect(predict({})).toMatchObject({ borneByMembers: etb(740), borneByAssociation: etb(90) });
    story.does(WithdrawGrant, { grantId, reason });
    expect([story.owes(memberId(1)), story.campaign.ended?.uncovered]).toEqual([185_00, etb(90)]);
    story.does(CorrectFundingTarget, { target: etb(900) });
    expect([story.owes(memberId(1)), story.campaign.ended?.uncovered]).toEqual([200_00, etb(30)]);
  });
});
