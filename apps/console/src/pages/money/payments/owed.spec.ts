import { owedAfterWaiting } from './owed';

const payment = { kind: 'PAYMENT_IN', party: { id: 'Mill' }, undoes: null, amount: { amount: '70.50' } };

describe('What a member owes while payments wait for a second person', () => {
  it('is lowered by a payment that was entered, so that a second entry is questioned', () => {
    const after = ['100.00', '70.50', '9.00'].map((owed) => owedAfterWaiting('Mill', owed, [payment]));
    expect(after).toEqual(['29.50', '0.00', '0.00']);
    expect(owedAfterWaiting('Press', '100.00', [payment])).toBe('100.00');
  });

  it('is raised by a reversal that was entered, so that the right payment can be entered at once', () => {
    expect(owedAfterWaiting('Mill', '9.00', [{ ...payment, kind: 'REVERSAL', undoes: payment }])).toBe('79.50');
  });
});
