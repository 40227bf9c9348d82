import { Dice } from './dice';
import { chooseTimeZone, members } from './founding';
import { requireSameIfTypedLate } from './laws/any-day';
import { Diary } from './laws/any-day/diary';
import { anyCase, findDay, noExtras, type Case } from './laws/any-way/cases';
import { readOutcome } from './laws/any-way/outcome';
import { listWays, playCase } from './laws/any-way/playing';
import { recordKinds } from './moves/record-statements';
import { longWay } from './laws/any-way/long-way';
import { isLongRun } from '../../support/harness/long-run';

const seeds = isLongRun ? [2, 3] : [1];

describe.each(recordKinds.flatMap((kind) => seeds.map((seed) => [kind, seed] as const)))(
  'A generated joint action of the kind %s, with seed %i,',
  (kind, seed) => {
    const papers = { ...anyCase(new Dice(seed), kind, chooseTimeZone(seed)), day: '2026-12-28' };

    it.each(listWays(papers))('gives the same figures if it is typed in the new year, %s', async (_way, enter) => {
      await expect(requireSameIfTypedLate(papers, enter, new Dice(seed))).resolves.toBeUndefined();
    });
  },
);

describe('A sale of 1,200 that is weighed on 17 December, paid on the 28th and typed on 5 January', () => {
  const papers: Case = {
    ...noExtras,
    kind: 'SALE',
    timeZone: 'Africa/Addis_Ababa',
    day: '2026-12-17',
    rules: { salesTax: '0.1' },
    rows: members.slice(0, 2).map((enterpriseId) => ({ enterpriseId, quantity: 50, amount: 600_00 })),
    unitPrice: 12_00,
    priceAlone: 10_00,
    taxRate: '0.1',
    commission: 60_00,
    bills: 'unpaid',
  };

  it('moves a shared part payment to a corrected day', async () => {
    const paidShort: Case = { ...papers, shortfall: { amount: 10_00, rest: 'paid' } };
    await expect(requireSameIfTypedLate(paidShort, longWay.SALE, new Dice(0))).resolves.toBeUndefined();
  });

  it.each(listWays(papers))('has its tax and commission in the old year, %s', async (_way, enter) => {
    const diary = new Diary(papers);
    playCase(papers, enter, diary);
    const typedAt = findDay(papers, 19);
    const outcome = await readOutcome(diary.typeLate(diary.listReports(typedAt), typedAt));
    expect(outcome).toMatchObject({
      '2026 liabilities TAX': 120_00,
      '2026 liabilities MEMBERS': 1140_00,
      '2026 income ACTION_FEES': 60_00,
    });
    expect(Object.keys(outcome).filter((name) => name.endsWith('SUPPLIERS'))).toEqual([]);
  });
});
