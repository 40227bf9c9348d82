import { owedAfterWaiting } from './owed';

const payment = { kind: 'PAYMENT_IN', party: { id: 'Mill' }, undoes: null, amount: { amount: '70.50' } };

describe('The amount that a member owes, as calculated while entries await approval,', () => {
  it('is lowered by a payment that awaits approval', () => {
    const after = ['100.00', '70.50', '9.00'].map((owed) => owedAfterWaiting('Mill', owed, [payment]));
    expect(after).toEqual(['29.50', '0.00', '0.00']);
    expect(owedAfterWaiting('Press', '100.00', [payment])).toBe('100.00');
  });

  it('is raised by the reversal of a payment that awaits approval', () => {
    expect(owedAfterWaiting('Mill', '9.00', [{ ...payment, kind: 'REVERSAL', undoes: payment }])).toBe('79.50');
  });
});
