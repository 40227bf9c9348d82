import { sumBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { money, neutral, type Fact } from '@jointly/kernel';
import { abebe, bill, bills, excuses, fifteenth, figureOf, firstOfMay, obligationsFrom, rules } from '../testing/bills';
import { fact } from '../testing/facts';
import { explainTrust } from './explanation';

const explain = (facts: readonly Fact[]) =>
  explainTrust(abebe, obligationsFrom(facts), { asOf: firstOfMay, midday: firstOfMay }, rules);

const about = { obligation: 'it', enterprise: abebe };
const dueAt = fifteenth(2);
const terms = { of: 'PAYMENT', counterparty: 'reop', dueAt, graceDays: 30, value: money(5_00, 'ETB') } as const;
const due = (changed: object = {}) => fact({ fact: 'obligationDue', ...about, ...terms, ...changed });
const ended = (outcome: string, more: object = {}) =>
  fact({ fact: 'obligationDischarged', ...about, outcome, share: '1', observedAt: dueAt, ...more });

describe('The explanation of a reliability', () => {
  it('gives each bill of the manual’s example its days and its weights', () => {
    const minor = 40_000_00;
    const facts = bills({ month: 1, minor }, { month: 2, minor, late: 15 }, { month: 3, minor, late: 'never' });
    expect(explain(facts)).toMatchObject({
      expected: '0.628883',
      commitments: [
        { result: 'KEPT', metAt: fifteenth(1), daysLate: null, keptWeight: '0.796217', brokenWeight: '0.000000' },
        { result: 'LATE', daysLate: 15, keptWeight: '0.422248', brokenWeight: '0.422249' },
        { result: 'UNPAID', metAt: null, daysLate: 47, keptWeight: '0.000000', brokenWeight: '1.000000' },
      ],
    });
  });

  it('shares a month’s weight among its bills by their value', () => {
    const { commitments } = explain(
      bills({ month: 3, minor: 1_00, late: 'never' }, { month: 3, minor: 3_00, late: 'never' }),
    );
    expect(commitments.map(({ brokenWeight }) => brokenWeight).sort()).toEqual(['0.250000', '0.750000']);
  });

  it('shows the day of a payment that came after the days of grace', () => {
    const [commitment] = explain(bill({ month: 1, minor: 5_00, late: 31 })).commitments;
    expect(commitment).toMatchObject({ metAt: fifteenth(2), daysLate: 31, keptWeight: '0.000000' });
  });

  it('leaves out dues that are paid, since nothing says when that was', () => {
    expect(explain([fact({ fact: 'otherDebt', ...about, dueAt, value: terms.value, unpaid: 0 })]).commitments).toEqual(
      [],
    );
  });

  it('has weights that add up to the formula’s two sums for any bills', async () => {
    const late = fc.oneof(fc.integer({ min: 0, max: 120 }), fc.constantFrom('never' as const, 'open' as const));
    const anyBill = fc.record({
      month: fc.integer({ min: -30, max: 6 }),
      minor: fc.integer({ min: 1, max: 1e9 }),
      late,
    });
    await fc.assert(
      fc.property(fc.array(anyBill, { maxLength: 40 }), (billList) => {
        const facts = bills(...billList);
        const { commitments } = explain(facts);
        const { kept, broken } = figureOf(facts);
        expect(sumBy(commitments, ({ keptWeight }) => Number(keptWeight)).toFixed(6)).toBe(kept);
        expect(sumBy(commitments, ({ brokenWeight }) => Number(brokenWeight)).toFixed(6)).toBe(broken);
      }),
    );
  });

  it.each([
    ['OPEN', bill({ month: 4, minor: 5_00, late: 'open' })],
    ['LATER_MONTH', [due({ dueAt: fifteenth(6) }), ended('1')]],
    ['EXCUSED', [...bill({ month: 1, minor: 5_00, late: 'never', id: 'it' }), excuses('it')]],
    ['RELEASED', [due(), ended(neutral)]],
    ['OTHER_DEBT', [fact({ fact: 'otherDebt', ...about, dueAt, value: terms.value, unpaid: 5_00 })]],
    ['NO_VALUE', [due({ of: 'BOOKING', value: null }), ended('1')]],
    ['REFUNDABLE', [due({ unbilled: true }), ended('1', { paidAt: dueAt })]],
    ['UNEARNED', [due({ of: 'BOOKING' }), ended('1'), fact({ fact: 'obligationInvoiced', ...about, billed: 0 })]],
  ])('says %s of a commitment that has no weight for this reason', (uncountedBecause, facts) => {
    expect(explain(facts).commitments).toMatchObject([
      { uncountedBecause, keptWeight: '0.000000', brokenWeight: '0.000000' },
    ]);
  });
});
