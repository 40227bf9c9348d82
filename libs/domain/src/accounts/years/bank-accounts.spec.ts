import { associationBook } from '../../framework/streams';
import { etb, idIn, morning, paper, Story, treasurer } from '../../testing';
import { EnterPayment } from '../commands/enter-payment';
import { EnterTransfer } from '../commands/enter-transfer';
import { EnterExpense } from '../commands/own-entries';
import { ProposeOpeningList } from '../dues-and-opening-lists/opening';
import { SetBankAccount } from './bank-accounts';

const savings = 'bank:savings';
const amount = etb(600);
const transfer = { from: 'BANK', to: 'BANK', toBankAccount: savings, amount, reason: 'Put aside.' } as const;

function withSavings(): Story {
  const story = new Story();
  story.does(SetBankAccount, { account: savings, name: 'Savings' }, treasurer);
  return story;
}

describe('An added bank account', () => {
  it('gets a transfer, which can be corrected and reversed', () => {
    const story = withSavings();
    const readBalances = () => ['bank', 'cash', savings].map((account) => story.balance(account));
    const replaces = idIn(story.confirm(story.does(EnterTransfer, transfer, treasurer)), 'itemId');
    expect(readBalances()).toEqual([-600_00, 0, 600_00]);
    const correction = story.does(EnterTransfer, { ...transfer, from: 'CASH', replaces }, treasurer);
    story.confirm(correction);
    expect(readBalances()).toEqual([0, -600_00, 600_00]);
    story.reverse(associationBook, idIn(correction, 'itemId'));
    expect(readBalances()).toEqual([0, 0, 0]);
  });

  it('gets no transfer from itself', () => {
    const { refusal } = withSavings().tries(EnterTransfer, { ...transfer, fromBankAccount: savings }, treasurer);
    expect(refusal?.code).toBe('SAME_ACCOUNT');
  });

  it('needs a name of its own', () => {
    const { refusal } = withSavings().tries(SetBankAccount, { account: 'bank:second', name: 'SAVINGS' }, treasurer);
    expect(refusal?.code).toBe('BANK_ACCOUNT_EXISTS');
  });

  it.each([
    ['BANK', savings, undefined],
    ['BANK', 'bank:mistyped', 'NOT_FOUND'],
    ['CASH', savings, 'INVALID_INPUT'],
  ] as const)('is checked alike in every entry: %s with %s', (through, bankAccount, code) => {
    const story = withSavings();
    const paid = { through, bankAccount, amount, paidAt: morning, evidence: paper, reference: 'V-1' };
    const answers = [
      story.tries(EnterExpense, { ...paid, category: 'BANK_FEES', reason: 'Fee.' }, treasurer),
      story.tries(EnterPayment, { ...paid, direction: 'IN', party: { kind: 'BOOK', id: associationBook } }, treasurer),
      story.tries(EnterTransfer, { ...transfer, to: through, toBankAccount: bankAccount }, treasurer),
      story.tries(ProposeOpeningList, { datedAt: morning, lines: [{ kind: through, bankAccount, amount }] }, treasurer),
    ];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([code, code, code, code]);
  });
});
