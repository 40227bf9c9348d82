import * as fc from 'fast-check';
import { days, later } from '@jointly/kernel';
import { OpenFunding } from '../../funding';
import {
  AssetStory,
  CampaignStory,
  coordinator,
  delegateOf,
  etb,
  idIn,
  memberId,
  municipality,
  paper,
  supplierId,
  treasurer,
  verifier,
} from '../../testing';
import { EndCampaign, ProposeCampaignBudget, spentOn } from '.';

const code = ({ refusal }: { readonly refusal: { readonly code: string } | undefined }) => refusal?.code;
const first = memberId(1);
const second = memberId(2);

/** Three members and a municipality pay for stands at 700 each: members 300 of it. */
const atTheFair = (more: object = {}) => new CampaignStory().budgets(2_100, 600).raises(300, 1_200, more);

const owed = (story: CampaignStory) => [...story.members, municipality].map((party) => story.owes(party) / 100);

/** Everybody pays, and whoever is owed something gets it. */
function settled(story: CampaignStory): CampaignStory {
  for (const party of [...story.members, municipality, supplierId]) {
    const owes = story.owes(party);
    if (owes !== 0) story.pay(party, Math.abs(owes), { direction: owes > 0 ? 'IN' : 'OUT' });
  }
  return story;
}

describe('A campaign', () => {
  it('that was called off refuses a second ending unless a reason is given again', () => {
    const story = atTheFair();
    story.ends('The fair was cancelled.');
    expect(story.ends().refusal).toMatchObject({ code: 'INVALID_INPUT', field: 'reason' });
    expect(code(story.ends('The fair was cancelled.'))).toBeUndefined();
  });

  it('needs an approved budget before any cost, and a second person for each cost above its budget line', () => {
    const story = new CampaignStory();
    const line = { name: 'Stands', amount: etb(1_000) };
    expect(code(story.proposes(line, line))).toBe('LINE_TWICE');
    const proposed = story.proposes(line);
    expect(code(story.spends(10))).toBe('NOT_FOUND');
    expect(code(story.approves(proposed, coordinator))).toBe('SAME_PERSON');
    story.approves(proposed);
    story.spends(700);
    const more = story.spends(301);
    expect([story.owes(supplierId), code(story.agrees(more, treasurer))]).toEqual([-700_00, 'SAME_PERSON']);
    expect(code(story.ends())).toBe('COSTS_PENDING');
    story.agrees(more);
    expect(story.owes(supplierId)).toBe(-1_001_00);
    story.voids(more);
    expect([story.owes(supplierId), spentOn(story.campaign, 'Stands')]).toEqual([-700_00, 700_00]);
    expect(code(story.agrees(more))).toBe('COST_VOIDED');
  });

  it('can name existing shared assets as its stands', () => {
    const story = new CampaignStory();
    const stand = new AssetStory({ tariff: null }, story.world);
    const lines = [{ name: 'Stands', amount: etb(1_000) }];
    const names = (...assetIds: string[]) =>
      story.tries(ProposeCampaignBudget, { lines, assetIds, evidence: paper }).refusal;
    expect(names(stand.id)).toBeUndefined();
    expect(names(stand.id, 'asset_none')).toMatchObject({ code: 'NOT_FOUND', field: 'assetIds.1' });
  });

  it('can’t change the baseline of a budget line once money was spent on it', () => {
    const story = new CampaignStory().budgets(2_100);
    const dearer = story.proposes({ name: 'Stands', amount: etb(2_500), alone: etb(1_500) });
    story.spends(700);
    expect(code(story.approves(dearer))).toBe('LINE_SPENT_ON');
    expect(code(story.proposes({ name: 'Posters', amount: etb(10) }))).toBe('LINE_SPENT_ON');
    expect(code(story.proposes({ name: 'Stands', amount: etb(2_500), alone: etb(900) }))).toBeUndefined();
  });

  it('records a saving of 200 if a stand alone costs 900, the member pays 300 and the municipality 400', () => {
    const story = atTheFair();
    story.spends(2_100);
    story.ends();
    expect(story.facts('saving').slice(0, 1)).toMatchObject([
      { enterprise: first, basis: 'STANDALONE', baselineCost: etb(900), jointCost: etb(700), subsidy: etb(400) },
    ]);
    expect(owed(settled(story))).toEqual([0, 0, 0, 0]);
    expect([story.left, story.balance('bank')]).toEqual([0, 0]);
  });

  it('records a contributor that got no stand as having paid its share for no saving', () => {
    const story = atTheFair();
    story.spends(1_400);
    expect(story.ends(undefined, [memberId(9)]).refusal).toMatchObject({ code: 'NOT_FOUND', field: 'enterpriseIds.0' });
    story.ends(undefined, [first, second]);
    const had = { baselineCost: etb(900), jointCost: etb(550), subsidy: etb(250) };
    expect(story.facts('saving')).toMatchObject([
      ...[first, second].map((enterprise) => ({ enterprise, ...had })),
      { enterprise: memberId(3), baselineCost: etb(0), jointCost: etb(300), subsidy: etb(0) },
    ]);
    story.does(EndCampaign, {});
    expect(story.campaign.ended?.enterpriseIds).toEqual([first, second]);
  });

  it.each([
    ['FIRST', [300, 300, 300, 600]],
    ['ALIKE', [214.29, 214.29, 214.28, 857.14]],
    ['NEVER', [100, 100, 100, 1_200]],
  ])('refunds what is left by each grant’s rule for refunds: %s', (goesBack, bear) => {
    const story = atTheFair({ goesBack });
    story.spends(1_500);
    story.ends();
    expect(owed(story).sort()).toEqual(bear.sort());
    expect(settled(story).left).toBe(0);
  });

  it('refunds everything when it is called off, and accepts no new funding', () => {
    const story = settled(atTheFair());
    story.does(OpenFunding, { target: etb(50), closesAt: '2026-03-01T00:00:00.000Z' as never });
    story.grants(20);
    story.ends('The fair was cancelled.');
    expect(owed(story)).toEqual([-300, -300, -300, -1_200]);
    expect(settled(story).balance('bank')).toBe(0);
    expect(code(story.tries(OpenFunding, { target: etb(50), closesAt: story.world.now }))).toBe('NOTHING_TO_FUND');
  });

  it('frees payments made in advance for refund or other debts once it is over', () => {
    const story = atTheFair();
    const advanceFor = { kind: 'campaign', id: story.id } as const;
    story.pay(supplierId, 500_00, { advanceFor });
    const late = story.enter(first, 700_00, { advanceFor });
    expect(story.account(supplierId).items.some(({ bound }) => bound === true)).toBe(true);
    story.ends('The fair was cancelled.');
    story.confirm(late);
    for (const party of [first, supplierId])
      expect(story.account(party).items.some(({ bound }) => bound === true)).toBe(false);
    expect([story.owes(supplierId), story.owes(first)]).toEqual([500_00, -700_00]);
  });

  it('charges its contributors for an advance to a supplier that is written off after it was called off', () => {
    const story = settled(atTheFair());
    const advanceFor = { kind: 'campaign', id: story.id } as const;
    const paid = idIn(story.pay(supplierId, 300_00, { advanceFor }), 'itemId');
    story.ends('The fair was cancelled.');
    story.writeOff(supplierId, paid);
    story.ends('The fair was cancelled.');
    expect(owed(story)).toEqual([-200, -200, -200, -1_200]);
  });

  it('recalculates refunds and savings if costs change after its end', () => {
    const story = settled(atTheFair());
    const bill = story.spends(1_500);
    story.ends();
    settled(story);
    story.spends(300);
    story.voids(bill);
    story.ends();
    expect(owed(story)).toEqual([-200, -200, -200, -600]);
    expect(story.facts('saving').slice(-3)).toMatchObject(Array(3).fill({ jointCost: etb(100), subsidy: etb(0) }));
  });

  it('takes a late bill on a new budget line after its end', () => {
    const story = atTheFair();
    story.ends();
    const stands = { name: 'Stands', amount: etb(2_100), alone: etb(900) };
    story.approves(story.proposes(stands, { name: 'Cleaning', amount: etb(90) }));
    expect(code(story.spends(90, 'Cleaning'))).toBeUndefined();
    story.ends();
    expect(owed(story)).toEqual([30, 30, 30, 0]);
  });

  it('bills nothing more at its end if the money raised equals the costs, despite a further funding that failed', () => {
    const story = settled(atTheFair());
    story.does(OpenFunding, { target: etb(900), closesAt: later(story.world.now, days(9)) });
    story.grants(400);
    story.spends(2_100);
    for (const _ of [1, 2]) {
      story.ends();
      expect(owed(story)).toEqual([0, 0, 0, 0]);
    }
  });

  it('does not refund money that is needed for a cost that is not posted yet', () => {
    const story = atTheFair();
    const cost = { campaignId: story.id, costId: 'cost_late', line: 'Stands', amount: etb(2_100), evidence: paper };
    story.world.tell(story.stream, { type: 'CampaignCostRecorded', data: cost });
    story.ends();
    expect(owed(story)).toEqual([300, 300, 300, 1_200]);
  });

  it('shows members’ extra sales apart from their savings, once another person has verified them', () => {
    const story = atTheFair();
    story.sells(1, 5_000);
    story.grant(delegateOf(first), 'VERIFIER');
    expect(code(story.verifies(1, 5_000, delegateOf(first)))).toBe('OWN_MATTER');
    expect(code(story.verifies(1, 4_000, verifier))).toBe('NOT_FOUND');
    story.verifies(1, 5_000, verifier);
    const sold = { basis: 'CAMPAIGN_SALES', class: 'SOFT', enterprise: first, jointCost: etb(5_000) };
    const [reported, verified] = story.facts('saving');
    expect([reported, verified]).toMatchObject([sold, { ...sold, stage: 'VERIFIED' }]);
    story.sells(1, 6_000);
    expect(story.facts('saving').at(-1)).toMatchObject({ stage: 'REALISED', supersedes: verified!.id });
  });
});

describe('A grant that is paid late', () => {
  const paysLate = () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    story.bridges(second);
    return story;
  };

  it('can be advanced by a member, who is repaid when the grant arrives, unless that payment bounces', () => {
    const story = paysLate();
    expect(story.owes(second)).toBe(1_500_00);
    story.pay(second, 1_500_00);
    const paid = story.pay(municipality, 1_200_00, { direction: 'IN' });
    expect(story.owes(second)).toBe(-1_200_00);
    expect(code(story.bridges(first))).toBe('NOT_FOUND');
    story.reverse(municipality, (paid.events.at(-1)!.data as { itemId: string }).itemId);
    expect(story.owes(second)).toBe(0);
    expect(code(story.bridges(first))).toBeUndefined();
    expect([story.owes(first), story.owes(second)]).toEqual([1_500_00, -1_200_00]);
  });

  it('can be advanced by a member only with that member’s consent', () => {
    const story = new CampaignStory().budgets(2_100).raises(300, 1_200);
    for (const another of [coordinator, delegateOf(first)])
      expect(code(story.bridges(second, another))).toBe('NO_MANDATE');
    expect(code(story.bridges(second))).toBeUndefined();
  });

  it('can have the member who advances it replaced or removed', () => {
    const story = paysLate();
    story.bridges(first);
    expect([story.owes(first), story.owes(second)]).toEqual([1_500_00, 300_00]);
    story.bridges();
    expect(story.owes(first)).toBe(300_00);
    expect(code(story.bridges('supplier_nobody'))).toBe('NOT_FOUND');
  });

  it('can be withdrawn after a part payment, which is then owed back to the grantor', () => {
    const story = paysLate();
    story.pay(second, 1_500_00);
    story.pay(municipality, 500_00, { direction: 'IN' });
    expect(code(story.withdrawsGrant())).toBeUndefined();
    expect(owed(story)).toEqual([300, -1_200, 300, -500]);
    story.spends(1_000);
    story.ends();
    expect(owed(story)).toEqual([300, -1_200, 300, -500]);
  });

  it('can’t be withdrawn once it is paid, unless that payment is reversed', () => {
    const story = paysLate();
    const paid = story.pay(municipality, 1_200_00, { direction: 'IN' });
    expect(code(story.withdrawsGrant())).toBe('GRANT_SETTLED');
    story.reverse(municipality, (paid.events.at(-1)!.data as { itemId: string }).itemId);
    expect(code(story.withdrawsGrant())).toBeUndefined();
    expect([story.owes(municipality), story.owes(second)]).toEqual([0, 300_00]);
  });

  it('is the association’s loss if it is written off, and the member who advanced it is repaid', () => {
    const story = paysLate();
    story.pay(second, 1_500_00);
    story.spends(1_800);
    story.ends();
    expect(story.owes(municipality)).toBe(900_00);
    story.world.now = '2026-06-01T00:00:00.000Z' as never;
    const lost = story.writeOff(municipality, Object.keys(story.openOn(municipality))[0]!);
    expect([story.owes(second), story.balance('loss')]).toEqual([-1_200_00, 900_00]);
    expect(code(story.withdrawsGrant())).toBe('GRANT_SETTLED');
    story.reverse(municipality, idIn(lost, 'itemId'));
    expect(code(story.withdrawsGrant())).toBeUndefined();
    expect([story.owes(municipality), story.owes(second)]).toEqual([0, -1_200_00]);
  });
});

it('the unspent money of a campaign is refunded to the minor unit, whatever was spent', async () => {
  const minor = fc.integer({ min: 1, max: 300_000 });
  const goesBack = fc.constantFrom('FIRST', 'ALIKE');
  await fc.assert(
    fc.property(minor, minor, minor, minor, goesBack, (pledged, given, more, spent, when) => {
      const story = new CampaignStory().budgets(10_000).raises(pledged / 100, given / 100, { goesBack: when });
      settled(story).raises(more / 100, 0);
      story.spends(spent / 100);
      story.ends();
      const raised = 3 * pledged + given;
      const borne = Math.min(spent, raised + 3 * more);
      expect(owed(story).reduce((sum, part) => sum + Math.round(part * 100), 0)).toBe(borne - raised);
      expect(settled(story).left).toBe(spent - borne);
    }),
    { numRuns: 30 },
  );
});
