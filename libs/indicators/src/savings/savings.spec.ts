import * as fc from 'fast-check';
import { campaignSales, formatMoney, gatePrice, money, type Fact } from '@jointly/kernel';
import { savings } from './savings';
import { changedSums, sumSavingLines } from './savings-sums';
import { mergeStates } from '../scope';
import { day, fold, purchase, saves } from '../testing/facts';

const view = (facts: readonly Fact[]) => savings.view(fold(savings, facts), day(0));
const only = (facts: readonly Fact[]) => view(facts)[0]!;

/** 1,200 kg committed at 100 alone and 90 together; 1,000 kg accepted at 91. */
const journey = [
  saves('ESTIMATED', 'abebe', 1200, 120_000, 106_800),
  saves('CONTRACTED', 'abebe', 1200, 120_000, 108_000),
  saves('REALISED', 'abebe', 1000, 100_000, 91_000),
];

describe('Savings', () => {
  test('are shown separately as estimated, contracted and realised, each with its amount and rate', () => {
    const figure = only(journey);
    const stages = [figure.estimated, figure.contracted, figure.realised].map(
      (stage) => stage && [formatMoney(stage.saving), stage.rate, stage.n],
    );
    expect(stages).toEqual([
      ['13200.00', '0.110000', 1],
      ['12000.00', '0.100000', 1],
      ['9000.00', '0.090000', 1],
    ]);
    expect(figure.verified).toBeNull();
    expect(figure.verification).toEqual({ k: 0, n: 1, value: '0.000000' });
  });

  test('that fall short of the contract show how much is due to volume and how much to price', () => {
    const { volume, price, contracted, realised, n } = only(journey).leakage!;
    expect([contracted, realised, volume, price].map(formatMoney)).toEqual([
      '12000.00',
      '9000.00',
      '2000.00',
      '1000.00',
    ]);
    expect(n).toBe(1);
  });

  test('of a joint sale are the gain over the traders’ price, with any shortfall split by cause', () => {
    const sold = (alone: number) =>
      only([
        saves('CONTRACTED', 'abebe', 20_000, 32_000, 52_000, { basis: gatePrice }),
        saves('REALISED', 'abebe', 18_200, alone, 39_520, { basis: gatePrice }),
      ]);
    const stages = [sold(29_120), sold(30_940)].map(({ realised, leakage }) => {
      const { contracted, volume, price, market } = leakage!;
      return [realised!.saving, contracted, volume, price, market].map(formatMoney);
    });
    expect(stages).toEqual([
      ['10400.00', '20000.00', '1800.00', '7800.00', '0.00'],
      ['8580.00', '20000.00', '1800.00', '7800.00', '1820.00'],
    ]);
  });

  test('show subsidies and extra sales from a campaign separately', () => {
    const figures = view([
      saves('REALISED', 'abebe', 1, 900, 700, { subsidy: money(40_000, 'ETB') }),
      saves('REALISED', 'abebe', 1, 0, 5_000, { basis: campaignSales, class: 'SOFT' }),
    ]);
    const stages = figures.map(({ basis, class: kind, realised }) => {
      return [basis, kind, formatMoney(realised!.saving), formatMoney(realised!.subsidy)];
    });
    expect(stages).toEqual([
      ['CAMPAIGN_SALES', 'SOFT', '5000.00', '0.00'],
      ['STANDALONE', 'HARD', '200.00', '400.00'],
    ]);
  });

  test('show no shortfall against the contract before they are realised', () => {
    expect(only(journey.slice(0, 2)).leakage).toBeNull();
    const savingOfChala = saves('CONTRACTED', 'chala', 500, 50_000, 45_000);
    expect(only([...journey, savingOfChala]).leakage).toMatchObject({ n: 1, contracted: { minor: 1_200_000 } });
  });

  test('the savings rate of several members is weighted by their baseline costs, not a mean of their rates', () => {
    const figure = only([
      saves('REALISED', 'abebe', 100, 10_000, 9_000),
      saves('REALISED', 'chala', 900, 90_000, 88_000),
    ]);
    expect(figure.realised).toMatchObject({ n: 2, rate: '0.030000' });
  });

  test('a loss is shown as a negative saving', () => {
    const { realised } = only([saves('REALISED', 'abebe', 10, 1_000, 1_150)]);
    expect([formatMoney(realised!.saving), realised!.rate]).toEqual(['-150.00', '-0.150000']);
  });

  test('the savings rate is null if the baseline cost is zero', () => {
    expect(only([saves('REALISED', 'abebe', 0, 0, 25)]).realised).toMatchObject({ n: 1, rate: null });
  });

  test('are totalled separately for each currency and each kind of comparison price', () => {
    const figures = view([
      saves('REALISED', 'abebe', 10, 1_000, 900),
      saves('REALISED', 'abebe', 10, 1_100, 900, { basis: 'BID_MEAN', class: 'SOFT' }),
      saves('REALISED', 'chala', 10, 1_000, 900, { class: 'SOFT' }),
      saves('REALISED', 'dawit', 10, 0, 0, { baselineCost: money(700, 'XOF'), jointCost: money(650, 'XOF') }),
    ]);
    expect(figures.map(({ basis, class: kind, realised }) => [basis, kind, realised!.saving])).toEqual([
      ['BID_MEAN', 'SOFT', money(20_000, 'ETB')],
      ['STANDALONE', 'HARD', money(10_000, 'ETB')],
      ['STANDALONE', 'HARD', money(50, 'XOF')],
      ['STANDALONE', 'SOFT', money(10_000, 'ETB')],
    ]);
  });

  test('use only the latest amount if the same saving is recorded twice', () => {
    const figure = only([saves('REALISED', 'abebe', 500, 50_000, 45_500), ...journey]);
    expect(figure.realised).toMatchObject({ n: 1, saving: { minor: 900_000 } });
  });

  test('count a correction instead of the corrected entry, even if that named another member', () => {
    const wrong = saves('REALISED', 'chala', 10, 1_000, 900);
    const right = saves('REALISED', 'abebe', 10, 1_000, 950, { supersedes: wrong.id });
    expect(only([wrong, right]).realised).toMatchObject({ n: 1, saving: { minor: 5_000 } });
  });

  test('that were contracted count as a shortfall if nothing is delivered, unless the contract was withdrawn', () => {
    const takenBack = [
      ...journey.slice(0, 2),
      saves('ESTIMATED', 'abebe', 0, 0, 0),
      saves('CONTRACTED', 'abebe', 0, 0, 0),
    ];
    expect(view(takenBack)).toEqual([]);
    const { realised, leakage } = only([...journey.slice(0, 2), saves('REALISED', 'abebe', 0, 0, 0)]);
    expect(realised).toMatchObject({ n: 1, rate: null });
    expect(leakage).toMatchObject({ n: 1, volume: { minor: 1_200_000 }, price: { minor: 0 } });
  });

  test('show how many of the members’ realised savings have been verified', () => {
    const figure = only([
      ...journey,
      saves('REALISED', 'chala', 100, 10_000, 9_500),
      saves('VERIFIED', 'abebe', 1000, 100_000, 91_000),
    ]);
    expect(figure.verification).toEqual({ k: 1, n: 2, value: '0.500000' });
    expect(figure.verified).toMatchObject({ n: 1, saving: { minor: 900_000 } });
  });

  test('merging the savings states of actions and members gives the state of the association', () => {
    const elsewhere = saves('REALISED', 'abebe', 10, 1_000, 900, { action: purchase('bp2') });
    const savingOfChala = saves('REALISED', 'chala', 10, 1_000, 900);
    const merged = mergeStates([journey, [elsewhere], [savingOfChala]].map((facts) => fold(savings, facts)));
    expect(merged).toEqual(fold(savings, [...journey, elsewhere, savingOfChala]));
    expect(savings.view(merged, day(0))[0]?.realised).toMatchObject({ n: 3, saving: { minor: 920_000 } });
  });

  test('a savings total stays exact after amounts beyond the safe integers are added and removed', () => {
    const lines = (baselineCost: number) =>
      Object.values(fold(savings, [saves('REALISED', 'abebe', 1, baselineCost, 0)]));
    const small = sumSavingLines(lines(7));
    const large = [0.25, 0.5].map((birr) => lines(9e13 - birr));
    const grandTotal = large.reduce((total, part) => changedSums(total, [], part), small);
    expect(grandTotal['STANDALONE HARD ETB']!['REALISED']!['saving']).toBe(String(18n * 10n ** 15n + 700n - 75n));
    expect(large.reduce((total, part) => changedSums(total, part, []), grandTotal)).toEqual(small);
  });

  test('the savings view is empty without saving facts', () => {
    expect(view([])).toEqual([]);
  });

  test('fall short of the contract by exactly the sum of the shortfalls from volume and from price', async () => {
    const birr = fc.integer({ min: 0, max: 1e9 }).map((santim) => santim / 100);
    const part = fc.record({ kg: fc.nat(5000), accepted: fc.nat(5000), costs: fc.tuple(birr, birr, birr, birr) });
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 10 }), (parts) => {
        // A contract for nothing was taken back: where all were, there is no leakage to explain.
        fc.pre(parts.some(({ kg }) => kg > 0));
        const facts = parts.flatMap(({ kg, accepted, costs: [b, l, bq, lq] }, n) => [
          saves('CONTRACTED', `m${n}`, kg, b, l),
          saves('REALISED', `m${n}`, accepted, bq, lq),
        ]);
        const { contracted, realised, volume, price } = only(facts).leakage!;
        expect(contracted.minor - realised.minor).toBe(volume.minor + price.minor);
      }),
    );
  });
});
