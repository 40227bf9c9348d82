import { days, later } from '@jointly/kernel';
import { associationBook } from '../../framework/streams';
import { etb, idIn, morning, paper, Story, treasurer } from '../../testing';
import { EnterExpense, EnterIncome } from './own-entries';

const paidAt = later(morning, -days(6));
const rent = { category: 'RENT', amount: etb(120), paidAt, reason: 'Store, December' } as const;

describe('The book’s own income and expenses', () => {
  it('count by category once a second person confirms them, on the day of the payment', () => {
    const story = new Story();
    const entered = story.does(EnterExpense, { ...rent, through: 'CASH', evidence: paper }, treasurer);
    expect(story.entries).toEqual([]);
    story.confirm(entered);
    story.confirm(
      story.does(EnterIncome, { ...rent, category: 'DONATIONS', amount: etb(500), reference: 'V-1' }, treasurer),
    );
    expect(['expense:rent', 'cash', 'revenue:donations', 'bank'].map((name) => story.balance(name))).toEqual([
      120_00, -120_00, -500_00, 500_00,
    ]);
    expect(story.account(associationBook).items.first()).toMatchObject({ datedAt: paidAt, open: 0 });
  });

  it('are taken back by a reversal', () => {
    const story = new Story();
    const posted = story.confirm(story.does(EnterExpense, { ...rent, evidence: paper }, treasurer));
    story.reverse(associationBook, idIn(posted, 'itemId'));
    expect([story.balance('expense:rent'), story.balance('bank')]).toEqual([0, 0]);
  });

  it('need a receipt or a voucher, except a cash shortfall, which needs only a reason', () => {
    const story = new Story();
    expect(story.tries(EnterExpense, rent, treasurer).refusal?.code).toBe('RECEIPT_MISSING');
    story.confirm(story.does(EnterExpense, { ...rent, category: 'SHORTFALL', reason: 'Stolen.' }, treasurer));
    expect([story.balance('expense:shortfall'), story.balance('reserve')]).toEqual([120_00, 0]);
  });

  it('can’t be paid in the future', () => {
    const tomorrow = { ...rent, evidence: paper, paidAt: later(morning, days(1)) };
    expect(new Story().tries(EnterExpense, tomorrow, treasurer).refusal?.code).toBe('OCCURRED_IN_THE_FUTURE');
  });
});
