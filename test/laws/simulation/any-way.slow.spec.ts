import { range } from 'es-toolkit';
import { memberId } from '@jointly/domain/testing';
import { Dice } from './dice';
import { chooseTimeZone } from './founding';
import { requireSameByEachWay } from './laws/any-way';
import { anyCase } from './laws/any-way/cases';
import { requireNoTrust } from './laws/any-way/no-trust';
import { recordKinds } from './moves/record-statements';
import { isLongRun } from '../../support/harness/long-run';

const seeds = isLongRun ? range(2, 8) : range(2);

describe.each(recordKinds)('A generated joint action of the kind %s', (kind) => {
  it.each(seeds)('gives the same bills, statements and results by each way, with seed %i', async (seed) => {
    await expect(requireSameByEachWay(anyCase(new Dice(seed), kind, chooseTimeZone(seed)))).resolves.toBeDefined();
  });

  it.each(['paid', 'unpaid'] as const)('changes nobody’s reliability as a record with %s bills', async (bills) => {
    await expect(requireNoTrust({ ...anyCase(new Dice(1), kind, chooseTimeZone(0)), bills })).resolves.toBeUndefined();
  });
});

describe('A rebate gives the same figures by each way', () => {
  const mixedPurchases = range(200)
    .map((seed) => anyCase(new Dice(seed), 'PURCHASE', chooseTimeZone(seed)))
    .filter(({ secondArticle, freight }) => secondArticle && freight > 0);

  it.each(mixedPurchases.slice(0, 3))('on one of two articles with a freight of $freight', async (papers) => {
    await expect(requireSameByEachWay({ ...papers, day: '2026-10-06', rebate: 100 })).resolves.toBeDefined();
  });

  it('if the fee on three members’ credit notes ends in half a cent', async () => {
    const quantities = [171, 163, 34, 139];
    const rows = quantities.map((quantity, index) => ({
      enterpriseId: memberId(index + 1),
      quantity,
      amount: quantity * 1100,
    }));
    const terms = { rules: { purchaseFee: '0.025', salesTax: '0.19' }, taxRate: '0.23', freightTaxRate: '0.07' };
    const prices = { unitPrice: 1100, priceAlone: 1090, freight: 50700, commission: 0, grant: 0, rebate: 100 };
    const setting = {
      kind: 'PURCHASE',
      timeZone: 'Pacific/Fiji',
      day: '2026-12-28',
      bills: 'unpaid',
      isProven: false,
    } as const;
    await expect(requireSameByEachWay({ ...setting, ...terms, ...prices, rows })).resolves.toBeDefined();
  });

  it.each([
    ['entered in the year after a purchase', 'PURCHASE', false],
    ['dated in the year after a purchase', 'PURCHASE', true],
    ['entered in the year after a sale', 'SALE', false],
  ] as const)('if it is %s', async (_title, kind, isCreditedNextYear) => {
    const papers = { ...anyCase(new Dice(3), kind, chooseTimeZone(3)), day: '2026-12-28', isCreditedNextYear };
    await expect(requireSameByEachWay({ ...papers, rebate: 100 })).resolves.toBeDefined();
  });
});
