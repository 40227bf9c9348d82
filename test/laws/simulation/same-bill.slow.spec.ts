// Cases in which the ways once disagreed, with figures that were calculated from their papers.
import { ProposeDisputeOutcome, ProposeDistribution, RecordAssetCost, RecordSaleDelivery } from '@jointly/domain';
import { etb, memberId, paper, supplierId } from '@jointly/domain/testing';
import { instant } from '@jointly/kernel';
import { itWith } from '../../storage/faults/real-faults';
import { requireSameByEachWay } from './laws/any-way';
import { asRecord } from './laws/any-way/as-record';
import { asRound } from './laws/any-way/as-round';
import { noExtras, toMoney, type Case } from './laws/any-way/cases';
import { requireHledgerAgrees } from './laws/any-way/journal';
import { readOutcome } from './laws/any-way/outcome';
import { requireSameOnOwnMachine } from './laws/any-way/own-machine';
import { beginCase, finishCase, listWays, playCase } from './laws/any-way/playing';
import { dispute } from './moves/disputes';
import { longWay } from './laws/any-way/long-way';
import { listEvents } from './deeds/records';
import { saleOf } from './moves/sale-state';

const twoRows = (quantity: number, amount: number) =>
  [1, 2].map((number) => ({ enterpriseId: memberId(number), quantity, amount }));

const flour: Case = {
  ...noExtras,
  kind: 'PURCHASE',
  timeZone: 'Pacific/Fiji',
  day: '2026-12-28',
  rules: {},
  rows: twoRows(10, 100_00),
  unitPrice: 10_00,
  priceAlone: 14_00,
  bills: 'paid',
};
const registered = { salesTax: '0.19' };
const withFee = { purchaseFee: '0.05' };
const withTwoRates = { rules: { ...registered, ...withFee }, taxRate: '0.07', freight: 20_00, freightTaxRate: '0.19' };

const cocoa: Case = {
  ...flour,
  kind: 'SALE',
  rules: registered,
  rows: twoRows(100, 600_00),
  unitPrice: 6_00,
  priceAlone: 5_00,
  taxRate: '0.1',
  commission: 60_00,
};

const bill = 'bill of enterprise_1';

describe('Two members buy for 100.00 each, or 140.00 alone. By every way,', () => {
  it.each<[string, Partial<Case>, Record<string, number>]>([
    ['the maximum allows for a tax of 23 %', { taxRate: '0.23' }, { [bill]: 123_00, '2026 saved': 80_00 }],
    ['a group at 19 % bills flour at 7 %', { rules: registered, taxRate: '0.07' }, { [bill]: 107_00 }],
    ['the fee is on the net amount', { rules: withFee, taxRate: '0.19' }, { [bill]: 124_00 }],
    ['fee and tax follow a rebate', { rules: withFee, taxRate: '0.19', rebate: 1_00 }, { [bill]: 111_60 }],
    [
      'the association’s loss in the results is the statement’s write-off less its fees',
      { rules: { ...registered, ...withFee }, taxRate: '0.19', bills: 'written off' },
      {
        '2026 income ACTION_FEES': 10_00,
        '2027 expenses LOSSES': 124_95,
        'BULK_PURCHASE 2026-12-28 borneByAssociation': 114_95,
      },
    ],
    [
      'the tax on a bill that is written off is lost, whatever fee the other member pays',
      { rules: withFee, taxRate: '0.19', isProven: false, bills: 'written off' },
      { '2026 saved': -119_00 },
    ],
  ])('%s', async (_title, changes, expected) => {
    expect(await requireSameByEachWay({ ...flour, ...changes })).toMatchObject(expected);
  });
});

it('A sale of 1,200 plus tax gains 190 by every way, while the buyer has paid for 1,190', async () => {
  const outcome = await requireSameByEachWay({ ...cocoa, shortfall: { amount: 10_00, rest: 'paid' } });
  expect(outcome).toMatchObject({
    'meanwhile 2026 saved': 190_00,
    '2026 saved': 200_00,
    '2026 liabilities TAX': 120_00,
    '2026 income ACTION_FEES': 60_00,
  });
});

it('Two stands for 1,000 plus tax, or 700 each alone, save 400 by every way, and are costs of the year', async () => {
  const fair = { rows: twoRows(1, 400_00), grant: 200_00, priceAlone: 700_00, taxRate: '0.19' };
  expect(await requireSameByEachWay({ ...flour, kind: 'CAMPAIGN', ...fair })).toMatchObject({
    [bill]: 495_00,
    '2026 saved': 400_00,
    '2026 expenses ACTION_COSTS': 1_190_00,
  });
});

it('Two stands share a grant of 39.01 to the cent by every way', async () => {
  const outcome = await requireSameByEachWay({ ...flour, kind: 'CAMPAIGN', rows: twoRows(1, 400_00), grant: 39_01 });
  expect(outcome).toMatchObject({ 'CAMPAIGN 2026-12-28 subsidy': 39_01 });
});

const press: Case = { ...flour, kind: 'MACHINE', rows: twoRows(2, 20_00) };

it.each(listWays(press))('What mediators take off the hire lowers its income, %s', async (_way, enter) => {
  const play = beginCase(press, enter);
  const { left, ...disputed } = dispute(play);
  play.officer(ProposeDisputeOutcome, { ...disputed, amount: etb(15), grounds: 'It stood still.' });
  const outcome = await readOutcome(finishCase(press, play));
  expect(left).toBe(20_00);
  expect(outcome).toMatchObject({ '2026 income USE': 40_00, '2027 income USE': -5_00, '2026 saved': 16_00 });
  expect(Object.keys(outcome).join()).not.toMatch(/LOSSES|TAX/);
});

describe('A registered group hires out its machine for 20 plus 20 % tax to each of two members.', () => {
  const hire = { ...press, rules: registered, taxRate: '0.2' };

  it.each(['paid', 'half written off'] as const)(
    'Each way bills 24 and has the same books if a bill is %s',
    async (bills) => {
      expect(await requireSameByEachWay({ ...hire, bills })).toMatchObject({ [bill]: 24_00, '2026 income USE': 40_00 });
    },
  );

  it.each(listWays(hire))('Mediators’ reduction of 6 lowers the tax by 1, %s', async (_way, enter) => {
    const play = beginCase(hire, enter);
    const { left, ...disputed } = dispute(play);
    play.officer(ProposeDisputeOutcome, { ...disputed, amount: etb(18), grounds: 'It stood still.' });
    expect(left).toBe(24_00);
    expect(await readOutcome(finishCase(hire, play))).toMatchObject({ '2027 assets TAX': 1_00, '2026 saved': 16_00 });
  });

  it('If the machine costs the group nothing, all 56 are saved, by logbook and by record', async () => {
    expect(await requireSameOnOwnMachine(hire)).toBe(56_00);
  });
});

describe('A machine costs 40 plus tax, which its users pay, and 56 elsewhere.', () => {
  const taxedPress = { ...press, taxRate: '0.19' };

  it.each([
    ['paid', 16_00],
    ['half written off', 10],
  ] as const)('Each way saves the same if a bill is %s', async (bills, saved) => {
    expect(await requireSameByEachWay({ ...taxedPress, bills })).toMatchObject({ [bill]: 23_80, '2026 saved': saved });
  });

  function playWithCost(cost: number) {
    const play = beginCase(taxedPress, longWay.MACHINE);
    const { assetId, costId: corrects, category, variable } = listEvents(play.world, 'AssetCostRecorded')[0]!.data;
    play.officer(RecordAssetCost, { assetId, corrects, category, variable, supplierId, amount: toMoney(cost) });
    return { play: finishCase(taxedPress, play), assetId };
  }

  it.each([
    ['Tax that no supplier charged is no saving', 23_80, 36_00],
    ['Tax that the tariff does not pass on is a cost', 59_50, 4_10],
  ])('%s', async (_title, cost, saved) => {
    expect(await readOutcome(playWithCost(cost).play)).toMatchObject({ '2026 saved': saved });
  });

  it('Tax that comes back with a surplus is no member’s saving', async () => {
    const { play, assetId } = playWithCost(23_80);
    play.officer(ProposeDistribution, { actionId: assetId });
    expect(await readOutcome(play)).toMatchObject({
      'SHARED_ASSET 2027-04-01 enterprise_1 dividends': 11_90,
      'SHARED_ASSET 2027-04-01 enterprise_1 costTogether': -10_00,
      'SHARED_ASSET 2027-04-01 borneByAssociation': 20_00,
    });
  });
});

itWith(['hledger'], 'hledger finds the tax and fees of a round and a recorded sale in their year', async () => {
  const play = playCase({ ...cocoa, rules: withTwoRates.rules }, (started) => {
    asRound.PURCHASE?.(started, { ...flour, ...withTwoRates });
    asRecord.SALE(started, cocoa);
  });
  const [first, second] = await requireHledgerAgrees(play);
  // Each member pays a fee of 5.50 with 1.05 of tax. The buyer pays in January.
  expect(first).toMatchObject({ tax: '-122.10 ETB', fees: '-71.00 ETB', 'party:supplier_buyer': '1320.00 ETB' });
  expect(second).toMatchObject({ tax: '-122.10 ETB', results: '-71.00 ETB', bank: '50193.10 ETB' });
  expect(second).not.toHaveProperty('fees');
});

itWith(['hledger'], 'hledger finds a sale in the year to which its weighing is corrected', async () => {
  const play = playCase({ ...cocoa, day: '2027-01-05' }, longWay.SALE);
  const { saleId } = listEvents(play.world, 'SaleLotJudged')[0]!.data;
  const slip = { saleId, weighedAt: instant('2026-12-17T08:00:00Z'), evidence: paper };
  play.step('the day is corrected', () => {
    for (const [corrects, { enterpriseId, grade, quantity }] of saleOf(play, saleId).deliveries)
      play.officer(RecordSaleDelivery, { ...slip, corrects, enterpriseId, grade, quantity });
  });
  const [first, second] = await requireHledgerAgrees(play);
  expect(first).toMatchObject({ tax: '-120.00 ETB', fees: '-60.00 ETB', 'party:supplier_buyer': '1320.00 ETB' });
  expect(second).not.toHaveProperty('fees');
});
