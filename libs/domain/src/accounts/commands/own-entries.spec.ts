import { days, later } from '@jointly/kernel';
import { associationBook } from '../../framework/streams';
import { etb, idIn, morning, paper, Story, treasurer } from '../../testing';
import { ownAccount } from '../settlement/postings';
import { groupOfAccount, SetCategory } from '../years';
import { EnterPayment } from './enter-payment';
import { EnterExpense, EnterIncome, EnterIncomeOrExpense } from './own-entries';

const paidAt = later(morning, -days(6));
const rent = { category: 'RENT', amount: etb(120), paidAt, reason: 'Store, December' } as const;

describe('The association’s own income and expenses', () => {
  it('are posted to their category’s account once a second person confirms them', () => {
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

  it('are refused without a receipt or a voucher, except for a cash shortfall', () => {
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

describe('Income or an expense in any category', () => {
  const store = { account: 'expense:rent', amount: etb(120), paidAt, reason: 'Store, December', evidence: paper };
  const enter = (story: Story, given: object) =>
    story.confirm(story.does(EnterIncomeOrExpense, { ...store, ...given }, treasurer));
  const refusalOf = (story: Story, given: object) =>
    story.tries(EnterIncomeOrExpense, { ...store, ...given }, treasurer).refusal?.code;

  it.each([
    ['expense:rent', false, 120_00],
    ['expense:rent', true, -120_00],
    ['revenue:donations', false, -120_00],
    ['revenue:donations', true, 120_00],
  ])('changes the balance of %s (is a refund: %s) by %d, whether it is paid or not', (account, isRefund, minor) => {
    for (const isUnpaid of [false, true]) {
      const story = new Story();
      enter(story, { account, isRefund, isUnpaid });
      const other = isUnpaid ? `party:${associationBook}` : 'bank';
      expect([story.balance(account), story.balance(other)]).toEqual([minor, -minor]);
      expect(story.account(associationBook).items.first()).toMatchObject({
        datedAt: paidAt,
        open: isUnpaid ? 120_00 : 0,
      });
    }
  });

  it('stays open until it is paid: an unpaid expense is not set off against unpaid income', () => {
    const story = new Story();
    enter(story, { isUnpaid: true, account: 'revenue:services', amount: etb(50) });
    const obligationId = idIn(enter(story, { isUnpaid: true }), 'itemId');
    const open = () => [...story.account(associationBook).items.values()].map((item) => item.open);
    expect(open()).toEqual([50_00, 120_00]);
    const payment = { direction: 'OUT', amount: etb(120), paidAt: morning, reference: 'Rent', obligationId } as const;
    story.confirm(story.does(EnterPayment, { party: ownAccount(), ...payment }, treasurer));
    expect([open(), story.balance('expense:rent'), story.balance('bank')]).toEqual([[50_00, 0, 0], 120_00, -120_00]);
  });

  it('is refused if it names an unknown supplier, or has a due date although it is paid', () => {
    const story = new Story();
    expect(refusalOf(story, { supplierId: 'supplier_unknown', isUnpaid: true })).toBe('NOT_FOUND');
    expect(refusalOf(story, { dueAt: morning })).toBe('INVALID_INPUT');
  });

  it('can use a new category only after SetCategory has added it with a unique name', () => {
    const story = new Story();
    const insurance = { account: 'expense:insurance', name: 'Insurance' };
    expect(refusalOf(story, { account: insurance.account })).toBe('NOT_FOUND');
    story.does(SetCategory, insurance, treasurer);
    const twins = [{ account: 'expense:cover', name: 'insurance' }, { account: 'expense:cover' }];
    expect(twins.map((twin) => story.tries(SetCategory, twin, treasurer).refusal?.code)).toEqual([
      'CATEGORY_EXISTS',
      'INVALID_INPUT',
    ]);
    enter(story, { account: insurance.account });
    expect([story.balance(insurance.account), groupOfAccount(insurance.account)]).toEqual([120_00, 'EXPENSE_OTHER']);
  });
});
