import { translatorFor } from '@jointly/languages';
import { entryName, withJoinedSteps, withRecoveriesApart } from './entry-name';

const entry = (id: string, amount: string, kind: 'CORRECTION' | 'CHARGE' = 'CORRECTION', at = 'noon') => ({
  ...{ at, kind, item: { id, isPrepayment: false } },
  amount: { amount, currency: 'ETB' },
});

const birr = (amount: string) => ({ amount, currency: 'ETB' });

describe('The history of an account', () => {
  it.each([
    ['PAYMENT_IN', ['-120', '50', '0'], ['Written-off amount recovered 50 170', 'You paid -170 0']],
    ['REVERSAL', ['120', '-50', '120'], ['Entry cancelled 170 170', 'Written off again -50 120']],
  ] as const)('has the whole amount of a %s of a written-off bill', (kind, [amount, recovered, balance], rows) => {
    const line = { ...entry('payment', amount), kind, recovered: birr(recovered), balance: birr(balance) };
    const describeRow = (row: typeof line) =>
      `${entryName(translatorFor('en'), row, { isOwn: true })} ${row.amount.amount} ${row.balance.amount}`;
    expect(withRecoveriesApart([line]).map(describeRow)).toEqual(rows);
  });

  it.each([
    ['WRITE_OFF', 'REVERSAL', 'Write-off cancelled'],
    ['WRITE_OFF', 'CORRECTION', 'Recovery cancelled with the write-off'],
    ['CHARGE', 'CORRECTION', 'Date corrected'],
  ] as const)('names a moved line that undoes a %s as a %s', (undoneKind, kind, name) => {
    const item = { id: 'reversal', isPrepayment: false, undoes: { id: 'undone', kind: undoneKind } };
    expect(entryName(translatorFor('en'), { kind, item, correctsDay: true }, { isOwn: true })).toBe(name);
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
