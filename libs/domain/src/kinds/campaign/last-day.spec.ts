import { addTo, type RecordedEvent } from '@jointly/kernel';
import { getAccountingDate, type AccountEvent } from '../../accounts';
import { campaignStream } from '../../framework/streams';
import { AddLateGrant, CloseFunding, CorrectGrant } from '../../funding';
import {
  CampaignStory,
  etb,
  idIn,
  january,
  memberId,
  oilCluster,
  paper,
  supplierId,
  testAssociation,
} from '../../testing';
import { EndCampaign, ProposeCampaignBudget, RecordCampaignCost } from '.';

const terms = { place: 'Quito', heldAt: january(25, '08:00'), closesAt: january(20, '00:00'), minimumMembers: 4 };
const cost = (birr: number) => ({ line: 'Stands', amount: etb(birr), supplierId, evidence: paper });

/** Four members are billed 200 each, the town grants 100, and a deposit of 300 is invoiced. */
function prepare() {
  const story = new CampaignStory({ members: 4, rules: { paymentDueDays: 7 } }, terms).joins(4);
  const grantId = story.grants(100);
  story.does(CloseFunding, {});
  const deposit = story.spends(300);
  story.world.now = january(15, '08:00');
  return { story, grantId, deposit };
}

function end(story: CampaignStory, birr = 600): void {
  story.world.now = january(28, '08:00');
  story.does(EndCampaign, { costs: [cost(birr)] });
}

function moveFair(story: CampaignStory, day: number): void {
  const fair = { ...terms, heldAt: january(day, '08:00') };
  story.approves(
    story.does(ProposeCampaignBudget, { lines: [...story.campaign.lines], fair, assetIds: [], evidence: paper }),
  );
}

/** The income and costs in birr, by the day of January on which they count. */
function sumByDay({ world }: CampaignStory): Record<string, number> {
  const sums = new Map<string, number>();
  for (const event of world.log as RecordedEvent<AccountEvent>[]) {
    if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated') continue;
    const day = Number(getAccountingDate(event).slice(8, 10));
    for (const { account, minor } of event.data.lines) {
      if (/^(capital|grant):/.test(account)) addTo(sums, `${day} income`, -minor);
      if (account.startsWith('cost:')) addTo(sums, `${day} costs`, minor);
    }
  }
  return Object.fromEntries([...sums].flatMap(([name, minor]) => (minor === 0 ? [] : [[name, minor / 100]])));
}

function expectAllOn(story: CampaignStory, day: number, birr: number): void {
  expect(sumByDay(story)).toEqual({ [`${day} income`]: birr, [`${day} costs`]: birr });
  expect([story.balance(/^action:/), story.world.startOver()]).toEqual([0, []]);
}

type Change = (fair: ReturnType<typeof prepare>) => unknown;

const changes: [string, Change, number][] = [
  ['nothing else happens', () => undefined, 800],
  [
    'a late grant comes',
    ({ story }) => story.does(AddLateGrant, { grantor: 'A bank', amount: etb(80), goesBack: 'NEVER', evidence: paper }),
    800,
  ],
  ['the grant is corrected', ({ story, grantId }) => story.does(CorrectGrant, { grantId, amount: etb(140) }), 800],
  ['the grant is withdrawn', ({ story }) => story.withdrawsGrant(), 800],
  ['the deposit is voided', ({ story, deposit }) => story.voids(deposit), 500],
  [
    'the deposit is corrected',
    ({ story, deposit }) => story.does(RecordCampaignCost, { ...cost(250), corrects: idIn(deposit, 'costId') }),
    750,
  ],
  [
    'a cost has its own day',
    ({ story }) => story.does(RecordCampaignCost, { ...cost(50), incurredAt: january(12, '08:00') }),
    850,
  ],
  ['a cost that waits is withdrawn', ({ story }) => story.voids(story.spends(2000)), 800],
];

describe.each(changes)('If %s, a fair’s contributions, grants and costs', (_title, change, spent) => {
  it('count nowhere before its end, and then on its day', () => {
    const fair = prepare();
    change(fair);
    expect(sumByDay(fair.story)).toEqual({});
    end(fair.story, 500);
    expectAllOn(fair.story, 25, spent);
  });

  it('count on a day before their bills, and follow a corrected day', () => {
    const fair = prepare();
    change(fair);
    fair.story.does(EndCampaign, { happenedAt: january(2, '08:00'), costs: [cost(500)] });
    expectAllOn(fair.story, 2, spent);
    fair.story.does(EndCampaign, { happenedAt: january(13, '08:00') });
    expectAllOn(fair.story, 13, spent);
  });

  it('follow their day to one before their bills, to an earlier one still, and back', () => {
    const fair = prepare();
    change(fair);
    end(fair.story, 500);
    for (const day of [2, 1, 25]) {
      fair.story.does(EndCampaign, { happenedAt: january(day, '08:00') });
      expectAllOn(fair.story, day, spent);
    }
  });

  it('count on its day if a member’s bill was written off between that day and the entry of the end', () => {
    const fair = prepare();
    const { story } = fair;
    const member = memberId(1);
    story.world.now = january(27, '08:00');
    story.writeOff(member, Object.keys(story.openOn(member))[0]!);
    end(story, 400);
    change(fair);
    expectAllOn(story, 25, spent - 100);
    for (const day of [22, 28]) {
      story.does(EndCampaign, { happenedAt: january(day, '08:00') });
      expectAllOn(story, day, spent - 100);
    }
  });

  it('count on a day before their bills if that is entered after the end', () => {
    const fair = prepare();
    fair.story.does(EndCampaign, { happenedAt: january(2, '08:00'), costs: [cost(500)] });
    change(fair);
    expectAllOn(fair.story, 2, spent);
  });

  it('count on its day if that is entered after the end, and follow a corrected day', () => {
    const fair = prepare();
    end(fair.story, 500);
    change(fair);
    expectAllOn(fair.story, 25, spent);
    fair.story.does(EndCampaign, { happenedAt: january(22, '08:00') });
    expectAllOn(fair.story, 22, spent);
  });
});

describe('The day on which a fair counts', () => {
  it.each([true, false])('follows a correction of the fair (ended before: %s)', (hasEnded) => {
    const { story } = prepare();
    if (hasEnded) end(story);
    moveFair(story, 27);
    if (!hasEnded) end(story);
    expectAllOn(story, 27, 900);
  });

  it('is the day on which it is called off, and its own again if it is restored', () => {
    const { story } = prepare();
    story.ends('The hall is shut.');
    expectAllOn(story, 15, 300);
    end(story);
    expectAllOn(story, 25, 900);
  });

  it('is that of each bill if an earlier release opened the campaign', () => {
    const story = new CampaignStory();
    const campaignId = 'campaign_earlier';
    const opening = {
      campaignId,
      clusterId: oilCluster,
      title: 'Fair',
      purpose: 'To sell.',
      salesRule: 'All.',
      currency: 'ETB',
    };
    story.world.tell(campaignStream(testAssociation, campaignId), { type: 'CampaignOpened', data: opening });
    Object.assign(story, { id: campaignId });
    story.world.now = january(15, '08:00');
    story.budgets(900).raises(300, 0).spends(700);
    story.world.now = january(28, '08:00');
    story.ends();
    expect(sumByDay(story)).toEqual({ '15 income': 900, '15 costs': 700, '28 income': -200 });
  });
});
