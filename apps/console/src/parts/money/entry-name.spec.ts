import { translatorFor } from '@jointly/languages';
import { entryName, withCorrectedRecoveries, withJoinedSteps, withRecoveriesApart } from './entry-name';

const entry = (id: string, amount: string, kind: 'CORRECTION' | 'CHARGE' = 'CORRECTION', at = 'noon') => ({
  ...{ at, kind, item: { id, isPrepayment: false } },
  amount: { amount, currency: 'ETB' },
});

const birr = (amount: string) => ({ amount, currency: 'ETB' });

describe('The history of an account', () => {
  it.each([
    ['PAYMENT_IN', ['-120', '50', '0'], ['Written-off amount recovered 50 170', 'You paid -170 0']],
    ['CORRECTION', ['0', '400', '0'], ['Write-off corrected 400 400', 'Correction -400 0']],
    ['REVERSAL', ['120', '-50', '120'], ['Entry cancelled 170 170', 'Written off again -50 120']],
  ] as const)('has the whole amount of a %s of a written-off bill', (kind, [amount, recovered, balance], rows) => {
    const line = { ...entry('payment', amount), kind, recovered: birr(recovered), balance: birr(balance) };
    const describeRow = (row: typeof line) =>
      `${entryName(translatorFor('en'), row, { isOwn: true })} ${row.amount.amount} ${row.balance.amount}`;
    expect(withRecoveriesApart([line]).map(describeRow)).toEqual(rows);
  });

  it('shows a plain payment once the write-off that it had recovered is withdrawn', () => {
    const line = (
      kind: 'PAYMENT_IN' | 'CORRECTION' | 'WRITE_OFF',
      datedAt: string,
      amount: string,
      balance: string,
    ) => ({
      ...entry('item', amount),
      ...{ kind, datedAt, balance: birr(balance) },
    });
    const moved = { correctsDay: true, item: { id: 'write-off', kind: 'WRITE_OFF', isPrepayment: false } };
    const lines = withCorrectedRecoveries([
      line('WRITE_OFF', 'March', '-120', '0'),
      { ...line('WRITE_OFF', 'March', '120', '120'), ...moved },
      { ...line('PAYMENT_IN', 'May', '0', '120'), recovered: birr('120') },
      { ...line('CORRECTION', 'May', '-120', '0'), ...moved },
    ]);
    const rows = withRecoveriesApart(lines).map(
      (row) => `${entryName(translatorFor('en'), row, { isOwn: true })} ${row.amount.amount} ${row.balance.amount}`,
    );
    expect(rows.slice(1)).toEqual(['Write-off corrected 120 120', 'You paid -120 0']);
  });

  it('adds up what the steps of a correction take off a write-off', () => {
    const steps = ['30', '20'].map((amount, index) => ({
      ...entry(`charge_b_${index + 1}`, '0'),
      recovered: birr(amount),
    }));
    expect(withJoinedSteps([...steps, entry('charge_b_3', '-5')])).toMatchObject([
      { amount: birr('-5'), recovered: birr('50') },
    ]);
  });

  it('says that a bill was lowered by a dispute', () => {
    const names = ['outcome_1', 'outcome_1_7', 'charge_a'].map((id) =>
      entryName(translatorFor('en'), entry(id, '-20.00')),
    );
    expect(names).toEqual(['Corrected after a dispute', 'Corrected after a dispute', 'Correction']);
  });

  it('joins the correction steps of a voided invoice into one entry', () => {
    const steps = [entry('charge_b', '20.00'), entry('charge_b_2', '-20.00'), entry('charge_b_3', '-60.00')];
    const others = [entry('charge_a', '80.00', 'CHARGE'), entry('outcome_1', '-20.00')];
    const later = entry('charge_b_4', '-1.00', 'CORRECTION', 'evening');
    expect(withJoinedSteps([...others, ...steps, later])).toEqual([...others, entry('charge_b', '-60.00'), later]);
  });
});
