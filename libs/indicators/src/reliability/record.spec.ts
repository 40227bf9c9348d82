import { instant, money, type Fact } from '@jointly/kernel';
import { buildMemberRecord } from './record';
import {
  abebe,
  bill,
  bills,
  disputes,
  excuses,
  fifteenth,
  figureOf,
  firstOfMay,
  obligationsFrom,
  rules,
} from '../testing/bills';
import { fact } from '../testing/facts';

const recordFrom = (facts: readonly Fact[]) => buildMemberRecord(obligationsFrom(facts), firstOfMay, rules);

/** A commitment of February whose value is not known. */
function promise(of: 'BOOKING' | 'RETURN' | 'QUANTITY', outcome: string): Fact[] {
  const about = { obligation: `${of}${outcome}`, enterprise: abebe };
  const dueAt = fifteenth(2);
  return [
    fact({ fact: 'obligationDue', ...about, of, counterparty: 'reop', dueAt, graceDays: 0, value: null }),
    fact({ fact: 'obligationDischarged', ...about, outcome, share: '1', observedAt: dueAt }),
  ];
}

describe('A member’s reliability record', () => {
  test('counts the obligations that were kept, and lists those that were late or broken', () => {
    const record = recordFrom([
      ...bills({ month: 0, minor: 3_00, late: 'never', id: 'old' }, { month: 1, minor: 5_00, late: 12 }),
      ...[promise('BOOKING', '0'), promise('BOOKING', '1'), promise('RETURN', '0'), promise('QUANTITY', '0.4')].flat(),
      ...bills({ month: 3, minor: 5_00 }, { month: 4, minor: 5_00 }, { month: 5, minor: 5_00, late: 'open' }),
      disputes('old'),
    ]);
    expect(record).toMatchObject({ kept: { k: 3, n: 8 }, keptInARow: 2 });
    expect(record.byKind.map(({ kind, kept }) => `${kind} ${kept.k} of ${kept.n}`)).toEqual([
      'PAYMENT 2 of 4',
      'BOOKING 1 of 2',
      'RETURN 0 of 1',
      'QUANTITY 0 of 1',
    ]);
    expect(record.notKept).toMatchObject([
      { kind: 'BOOKING', result: 'MISSED', isInFigure: false },
      { kind: 'RETURN', result: 'LATE' },
      { kind: 'QUANTITY', result: 'SHORT' },
      { kind: 'PAYMENT', result: 'LATE', daysLate: 12, unpaid: null, isInFigure: true },
      { lineId: 'old', result: 'UNPAID', daysLate: 137, unpaid: money(3_00, 'ETB'), isDisputed: true },
    ]);
  });

  test('lists excused obligations without counting them', () => {
    const record = recordFrom([...bill({ month: 1, minor: 5_00, late: 12, id: 'late' }), excuses('late')]);
    expect(record).toMatchObject({ kept: { n: 0 }, entries: [{ result: 'EXCUSED' }], notKept: [] });
  });

  test('predicts the figures that the member gets by paying its debt and keeping its commitments', () => {
    const paid = bills({ month: 1, minor: 400_00 }, { month: 2, minor: 400_00, late: 15 });
    const march = (late: number | 'never') => [...paid, ...bill({ month: 3, minor: 400_00, late })];
    const { overdueAmount, ifPaidNow, afterNextMonth, monthsToGoodRecord } = recordFrom(march('never')).outlook;
    const after = (months: number) => {
      const kept = Array.from({ length: months }, (_, n) => ({ month: 6 + n, minor: 400_00 }));
      return figureOf([...march(47), ...bills(...kept)], instant(Date.UTC(2026, 5 + months)));
    };
    expect(overdueAmount).toEqual(money(400_00, 'ETB'));
    expect([ifPaidNow, afterNextMonth]).toEqual([figureOf(march(47)).expected, after(1).expected]);
    expect([after(monthsToGoodRecord! - 1).goodRecord, after(monthsToGoodRecord!).goodRecord]).toEqual([false, true]);
  });

  test('shows a member without any history that it needs three months to reach a good record', () => {
    const outlook = { overdueAmount: null, ifPaidNow: null, afterNextMonth: null, monthsToGoodRecord: 3 };
    expect(recordFrom([]).outlook).toEqual(outlook);
  });
});
