import { daysAfter, type AnyCommandDefinition, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { allCommands } from '../catalogue/catalogue';
import { EndCampaign } from '../kinds/campaign';
import {
  AssetStory,
  CampaignStory,
  delegateAppointed,
  delegateOf,
  testAssociation,
  etb,
  idIn,
  memberId,
  municipality,
  paper,
  supplierId,
  treasurer,
} from '../testing';
import { enterpriseStream, fundingStream } from '../framework/streams';
import {
  CancelFunding,
  CloseFunding,
  CorrectGrant,
  CorrectPledge,
  OpenFunding,
  Pledge,
  WithdrawGrant,
  WithdrawPledge,
} from '.';

type Story = AssetStory | CampaignStory;

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const debts = (story: Story) =>
  story.members.map((member) => ('items' in story.account(member) ? story.owes(member) / 100 : 0));
const latest = (story: Story) => story.fund.fundings.last()!;
const pledgeOf = (story: Story, member = second) => latest(story).contributions.get(member)?.pledgeId ?? '';

/** 900 are called from the first two members. The second one's pledge is really the third's. */
function called<One extends Story>(story: One): One {
  story.does(OpenFunding, { target: etb(900), closesAt: daysAfter(story.world.now, 10) });
  story.does(Pledge, { enterpriseId: first, amount: etb(800) }, delegateOf(first));
  story.does(Pledge, { enterpriseId: second, amount: etb(400) }, delegateOf(second));
  story.does(CloseFunding, {});
  return story;
}
const campaign = () => called(new CampaignStory().budgets(900));

/** A coordinator records it from a paper. The function that is returned confirms it. */
function records(
  story: Story,
  command: AnyCommandDefinition,
  input: { enterpriseId: string; [field: string]: unknown },
) {
  const wordId = idIn(story.does(command, { ...input, evidence: paper }), 'wordId');
  const confirm = allCommands.find(({ type }) => type === 'ConfirmFundingWord')!;
  const confirmation = { actionId: story.id, enterpriseId: input.enterpriseId, wordId };
  return (actor: PersonId = treasurer) => story.world.ask(confirm, confirmation, actor).refusal?.code;
}
const moves = (story: Story) =>
  records(story, CorrectPledge, { enterpriseId: third, amount: etb(400), corrects: pledgeOf(story) });

describe('A pledge that was entered for the wrong member and has already been charged', () => {
  it('goes to the right member once another person has confirmed it, and what was paid becomes credit', () => {
    const story = campaign();
    story.pay(second, 300_00);
    const confirms = moves(story);
    expect(debts(story)).toEqual([600, 0, 0]);
    expect([confirms(), ...debts(story), story.world.startOver()]).toEqual([undefined, 600, -300, 300, []]);
  });

  it('can be withdrawn and added for the right member in two steps, after which only the right member owes it', () => {
    const story = campaign();
    records(story, WithdrawPledge, { enterpriseId: second })();
    expect(debts(story)).toEqual([600, 0, 0]);
    records(story, CorrectPledge, { enterpriseId: third, amount: etb(1_000) })();
    expect(debts(story)).toEqual([400, 0, 500]);
  });

  it('can’t be withdrawn by the member, or moved by somebody who acts for it', () => {
    const story = campaign();
    expect(story.tries(WithdrawPledge, { enterpriseId: second }, delegateOf(second)).refusal?.code).toBe(
      'FUNDING_CLOSED',
    );
    story.world.tell(enterpriseStream(testAssociation, second), delegateAppointed(treasurer, { enterpriseId: second }));
    expect(moves(story)()).toBe('OWN_MATTER');
  });

  it('moves its share of the costs to the right member if it is corrected after the campaign has ended', () => {
    const story = campaign();
    story.spends(600);
    story.ends(undefined, [first, second]);
    moves(story)();
    expect([...debts(story), story.left, story.world.startOver()]).toEqual([400, 0, 200, 0, []]);
    expect(story.campaign.ended?.parts.map(({ enterpriseId }) => enterpriseId)).toEqual([first, third]);
  });

  it('moves its part of the loss to the right member after the funding of a machine was called off', () => {
    const story = called(new AssetStory({ until: 'REGISTERED' }));
    const advanceFor = { kind: 'sharedAsset', id: story.id } as const;
    story.writeOff(supplierId, idIn(story.pay(supplierId, 300_00, { advanceFor }), 'itemId'));
    story.does(CancelFunding, { reason: 'The dealer is bankrupt.' });
    moves(story)();
    expect(debts(story)).toEqual([200, 0, 100]);
  });

  it('does not stop the next funding from closing while its withdrawal awaits confirmation', () => {
    const story = campaign();
    records(story, WithdrawPledge, { enterpriseId: second });
    story.pay(first, 600_00);
    story.pay(second, 300_00);
    story.does(OpenFunding, { target: etb(100), closesAt: daysAfter(story.world.now, 1) });
    story.world.now = daysAfter(story.world.now, 2);
    story.world.tick(fundingStream(testAssociation, story.id));
    expect([latest(story).outcome, story.fund.words.size]).toEqual(['FAILED', 0]);
    expect(story.world.log.filter(({ type }) => type === 'PledgeWithdrawn')).toEqual([]);
  });
});

describe('A pledge that is added after a campaign’s end', () => {
  function adds(named: EnterpriseId[], more: object = {}) {
    const story = campaign();
    story.spends(600);
    story.ends(undefined, named);
    records(story, CorrectPledge, { enterpriseId: third, amount: etb(600), ...more })();
    return story;
  }

  it('gives members the same shares of the costs as a pledge that was recorded in time', () => {
    const right = new CampaignStory().budgets(900);
    right.does(OpenFunding, { target: etb(900), closesAt: daysAfter(right.world.now, 10) });
    for (const [enterpriseId, birr] of [
      [first, 800],
      [second, 400],
      [third, 600],
    ] as const)
      right.does(Pledge, { enterpriseId, amount: etb(birr) }, delegateOf(enterpriseId));
    right.does(CloseFunding, {});
    right.spends(600);
    right.ends();
    const mended = adds([first, second]);
    expect([mended.campaign.ended?.parts, mended.world.startOver()]).toEqual([right.campaign.ended?.parts, []]);
  });

  it('does not add its member to the campaign’s participants if it is flagged onlyPaid, or if none are listed', () => {
    const stories = [adds([first, second], { onlyPaid: true }), adds([])];
    expect(stories.map((story) => story.campaign.ended?.enterpriseIds)).toEqual([[first, second], []]);
  });
});

describe('After a campaign has ended', () => {
  function ended(goesBack: string) {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200, { goesBack });
    story.spends(1_500);
    story.ends();
    return { story, grantId: [...latest(story).grants.keys()][0] ?? '' };
  }

  it.each([
    ['FIRST', [900, 200, 200, 200]],
    ['NEVER', [1_500, 0, 0, 0]],
  ])(
    'correcting the amount of a grant recalculates what the grantor and each member owe (goesBack: %s)',
    (goesBack, parts) => {
      const { story, grantId } = ended(goesBack);
      story.does(CorrectGrant, { grantId, amount: etb(1_500) });
      expect([story.owes(municipality) / 100, ...debts(story)]).toEqual(parts);
    },
  );

  it('withdrawing a grant recalculates what each member owes', () => {
    const { story, grantId } = ended('NEVER');
    story.does(WithdrawGrant, { grantId, reason: 'It was never given.' });
    expect([story.owes(municipality), ...debts(story)]).toEqual([0, 300, 300, 300]);
  });
});

describe('One officer without a second person’s approval', () => {
  const raised = () => Object.assign(new CampaignStory().budgets(2_100).raises(300, 1_200), { approvesChanges: false });

  it.each<[string, (story: CampaignStory) => unknown]>([
    ['calls it off', (story) => story.ends('It rains.')],
    ['ends it with little spent', (story) => [story.spends(1), story.ends()]],
    ['withdraws its grant', (story) => story.withdrawsGrant()],
  ])('leaves every debt for a campaign unchanged if she %s', (_, act) => {
    const story = raised();
    act(story);
    expect([story.owes(municipality) / 100, ...debts(story)]).toEqual([1_200, 300, 300, 300]);
  });

  it('can’t declare a campaign cancelled after it has ended with most of its money spent', () => {
    const story = raised();
    story.spends(2_000);
    story.ends();
    const { events } = story.does(EndCampaign, { reason: 'It never took place.' });
    expect([story.campaign.status, events.map(({ type }) => type)]).toEqual(['ENDED', ['ChangeProposed']]);
  });
});
