// Fairs over their budget and across a year's end, with figures that were calculated from their papers.
import * as domain from '@jointly/domain';
import { etb, memberId, oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { range } from 'es-toolkit';
import { itWith } from '../../storage/faults/real-faults';
import { listEvents } from './deeds/records';
import { Dice } from './dice';
import { anyCase, findDay, noExtras, type Case, type Player } from './laws/any-way/cases';
import { requireHledgerAgrees } from './laws/any-way/journal';
import { readOutcome } from './laws/any-way/outcome';
import { anyOverrun, requireSameWhoeverBears } from './laws/any-way/overrun';
import { beginCase, finishCase } from './laws/any-way/playing';
import { listRemarksOfAudit } from './laws/verdict';
import { created } from './play';

const stands: Case = {
  ...noExtras,
  kind: 'CAMPAIGN',
  timeZone: 'Pacific/Fiji',
  day: '2026-12-17',
  rules: {},
  rows: [1, 2, 3, 4].map((number) => ({ enterpriseId: memberId(number), quantity: 1, amount: 75_00 })),
  unitPrice: 75_00,
  priceAlone: 200_00,
  bills: 'paid',
};

describe('Four members share a stand for 300 instead of 200 each, and plan a van for 100. The association bears', () => {
  const onDay = 'CAMPAIGN 2026-12-17';

  it.each<[string, Partial<Case>, object, Record<string, number>]>([
    ['30 more for the van', {}, { ofVan: 30_00 }, { [`${onDay} costTogether`]: 300_00, '2026 saved': 500_00 }],
    ['30 more for the stand', {}, { ofStands: 30_00 }, { [`${onDay} costTogether`]: 330_00, '2026 saved': 470_00 }],
    [
      '200 more for the stand',
      {},
      { ofStands: 200_00 },
      { [`${onDay} costTogether`]: 400_00, [`${onDay} borneByAssociation`]: 100_00, '2026 saved': 300_00 },
    ],
    ['36 more with tax', { taxRate: '0.2' }, { plannedVan: 0, ofStands: 36_00 }, { '2026 saved': 470_00 }],
  ])('%s', async (_title, changes, overrun, expected) => {
    const planned = { plannedVan: 100_00, ofVan: 0, ofStands: 0 };
    expect(await requireSameWhoeverBears({ ...stands, ...changes }, { ...planned, ...overrun })).toMatchObject(
      expected,
    );
  });
});

it.each(range(1, 9))('A fair saves the same whoever bears its overrun (seed %i)', async (seed) => {
  const dice = new Dice(seed);
  const outcome = await requireSameWhoeverBears(anyCase(dice, 'CAMPAIGN', stands.timeZone), anyOverrun(dice));
  expect(outcome).toHaveProperty(['2026 expenses ACTION_COSTS']);
});

describe('Members are billed 800 and a grantor 100 in December, and a deposit of 300 is invoiced, for January’s fair.', () => {
  const prepare: Player = (play, papers) => {
    const lines = [{ name: 'Stands', amount: etb(900), alone: etb(400) }];
    const terms = { place: 'Quito', heldAt: findDay(papers, 25), closesAt: play.inDays(1), minimumMembers: 4 };
    const fair = { clusterId: oilCluster, title: 'Fair', ...terms, lines, evidence: paper };
    const campaignId = created(play.officer(domain.OpenFair, fair), 'campaignId');
    const funding = { actionId: campaignId };
    const grant = { grantor: 'The town', goesBack: 'FIRST', amount: etb(100), evidence: paper } as const;
    play.officer(domain.RecordGrant, { ...funding, ...grant });
    for (const { enterpriseId } of papers.rows)
      play.member(domain.Pledge, { ...funding, enterpriseId, amount: etb(225) });
    play.officer(domain.CloseFunding, funding);
    const cost = { line: 'Stands', supplierId, evidence: paper };
    play.officer(domain.RecordCampaignCost, { campaignId, ...cost, amount: etb(300) });
    play.world.passTime(findDay(papers, 30));
    play.officer(domain.EndCampaign, { campaignId, costs: [{ ...cost, amount: etb(600) }] });
  };
  const playFair = () => finishCase({ ...stands, day: '2027-01-20' }, beginCase(stands, prepare));

  it('All counts in the fair’s year, and the log verifies', async () => {
    const play = playFair();
    const outcome = await readOutcome(play);
    expect(outcome).toMatchObject({
      '2026 liabilities UNSHARED': 600_00,
      '2027 income ACTION_INCOME': 900_00,
      '2027 expenses ACTION_COSTS': 900_00,
    });
    expect(Object.keys(outcome).join()).not.toMatch(/2026 (income|expenses)|2027 \w+ UNSHARED/);
    expect(listRemarksOfAudit(play.world.log)).toEqual([]);
  });

  itWith(['hledger'], 'hledger agrees', async () => {
    const [first = {}] = await requireHledgerAgrees(playFair());
    const ofFair = Object.entries(first).filter(([account]) => account.includes(':campaign:'));
    expect(ofFair).toEqual([[expect.stringMatching(/^action:/), '-600.00 ETB']]);
  });
});

describe('Members are billed 900 for December’s fair. In January one share is written off, and the fair ends with costs of 800.', () => {
  const playFair = (correctedDays: readonly number[]) =>
    beginCase(stands, (play, papers) => {
      const lines = [{ name: 'Stands', amount: etb(900), alone: etb(400) }];
      const terms = { place: 'Quito', heldAt: findDay(papers, 5), closesAt: play.inDays(1), minimumMembers: 4 };
      const fair = { clusterId: oilCluster, title: 'Fair', ...terms, lines, evidence: paper };
      const campaignId = created(play.officer(domain.OpenFair, fair), 'campaignId');
      for (const { enterpriseId } of papers.rows)
        play.member(domain.Pledge, { actionId: campaignId, enterpriseId, amount: etb(225) });
      play.officer(domain.CloseFunding, { actionId: campaignId });
      play.world.passTime(findDay(papers, 25));
      const { enterpriseId: id, chargeId: itemId } = listEvents(play.world, 'ContributionCalled')[0]!.data;
      play.officer(domain.WriteOff, { party: { kind: 'MEMBER', id }, itemId, reason: 'Bankrupt.', beforeDue: true });
      const costs = [{ line: 'Stands', amount: etb(800), supplierId, evidence: paper }];
      play.officer(domain.EndCampaign, { campaignId, costs });
      for (const day of correctedDays)
        play.officer(domain.EndCampaign, { campaignId, happenedAt: findDay(papers, day) });
    });

  it.each([[[]], [[20, -3]]])(
    'Only the loss counts in January (corrected days: %j)',
    async (correctedDays: number[]) => {
      const play = playFair(correctedDays);
      const entries = Object.entries(await readOutcome(play)).filter(([name]) => /^\d+ (income|expenses) /.test(name));
      expect(entries.filter(([name]) => name.startsWith('2026'))).toEqual([
        ['2026 income ACTION_INCOME', 800_00],
        ['2026 expenses ACTION_COSTS', 800_00],
      ]);
      expect(entries.filter(([name]) => name.startsWith('2027'))).toEqual([
        [expect.stringMatching(/expenses/), 200_00],
      ]);
      expect([[...play.refusals], listRemarksOfAudit(play.world.log)]).toEqual([[], []]);
    },
  );
});
