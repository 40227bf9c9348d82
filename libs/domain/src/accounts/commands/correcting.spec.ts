import { days, later } from '@jointly/kernel';
import { associationBook } from '../../framework/streams';
import { etb, idIn, memberId, morning, paper, PurchaseStory, Story, treasurer } from '../../testing';
import { EnterTransfer } from './enter-transfer';
import { EnterIncomeOrExpense } from './own-entries';

const paidAt = later(morning, -days(40));
const rent = { account: 'expense:rent', amount: etb(1_000), paidAt, reason: 'Store' };
const member = memberId(1);

describe('A correction of a wrong entry in the books', () => {
  const mistyped = () => {
    const story = new Story();
    const replaces = idIn(
      story.confirm(story.does(EnterIncomeOrExpense, { ...rent, evidence: paper }, treasurer)),
      'itemId',
    );
    const correct = () => story.does(EnterIncomeOrExpense, { ...rent, amount: etb(100), replaces }, treasurer);
    return { story, replaces, correct };
  };

  it('reverses the wrong entry and records the right one in a single approval', () => {
    const { story, replaces, correct } = mistyped();
    const entered = correct();
    expect(story.balance('expense:rent')).toBe(1_000_00);
    expect(story.confirm(entered).events).toMatchObject([
      { data: { undoes: replaces, datedAt: paidAt } },
      { data: { amount: etb(100), paidAt } },
    ]);
    expect([story.balance('expense:rent'), story.balance('bank')]).toEqual([100_00, -100_00]);
  });

  it('can’t be entered or approved if the wrong entry is already reversed or does not exist', () => {
    const { story, replaces, correct } = mistyped();
    const first = correct();
    const second = correct();
    story.confirm(first);
    expect(story.confirm(second).refusal?.code).toBe('ALREADY_REVERSED');
    expect(story.tries(EnterIncomeOrExpense, { ...rent, replaces }, treasurer).refusal?.code).toBe('ALREADY_REVERSED');
    expect(story.tries(EnterIncomeOrExpense, { ...rent, replaces: 'item_1' }, treasurer).refusal?.code).toBe(
      'NOT_FOUND',
    );
  });

  it('leaves the bill open by the difference if it lowers a member’s payment', () => {
    const story = new PurchaseStory().charge();
    story.pay(member, 900_00, { replaces: idIn(story.pay(member, 9_000_00), 'itemId') });
    expect([story.owes(member), story.balance('bank')]).toEqual([8_100_00, 900_00]);
  });

  it('can replace a wrong refund only up to the credit that the member had before that refund', () => {
    const story = new PurchaseStory().charge();
    story.pay(member, 9_500_00);
    const refund = {
      direction: 'OUT',
      replaces: idIn(story.pay(member, 500_00, { direction: 'OUT' }), 'itemId'),
    } as const;
    expect(story.enter(member, 501_00, refund).refusal?.code).toBe('ABOVE_CREDIT');
    story.pay(member, 50_00, refund);
    expect(story.owes(member)).toBe(-450_00);
  });
});

it('Reversing an expense that was entered as unpaid removes it from the expense account', () => {
  const story = new Story();
  const bill = story.confirm(story.does(EnterIncomeOrExpense, { ...rent, isUnpaid: true, evidence: paper }, treasurer));
  story.reverse(associationBook, idIn(bill, 'itemId'));
  expect(story.balance('expense:rent')).toBe(0);
});

it('A loan repayment is refused if, together with unconfirmed repayments, it exceeds what is owed', () => {
  const story = new Story();
  const repay = (amount: number, to: 'LOAN' | 'EQUITY' = 'LOAN') =>
    story.tries(EnterTransfer, { amount: etb(amount), from: 'BANK', to, reason: 'Back' }, treasurer);
  expect([repay(1).refusal?.code, repay(1, 'EQUITY').refusal]).toEqual(['ABOVE_OWED', undefined]);
  story.confirm(story.does(EnterTransfer, { amount: etb(300), from: 'LOAN', to: 'BANK', reason: 'In' }, treasurer));
  story.confirm(repay(100));
  expect([150, 51, 50].map((amount) => repay(amount).refusal?.code)).toEqual([undefined, 'ABOVE_OWED', undefined]);
});
