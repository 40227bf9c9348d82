import { range } from 'es-toolkit';
import { daysBefore } from '@jointly/kernel';
import { WithdrawRecordedAction } from '.';
import { Disputes, etb, memberId, RecordStory, supplierId } from '../../testing';

const plain = { settlement: 'BILLED', costs: undefined, priceAlone: undefined } as const;
const row = (member: number, amount: number, taxRate?: string) => ({
  enterpriseId: memberId(member),
  amount: etb(amount),
  ...(taxRate && { taxRate }),
});
const purchase = { ...plain, amount: etb(200), tax: etb(38), purchaseFee: '0.05', rows: [row(1, 200)] };
const sale = { ...plain, kind: 'SALE', amount: etb(1200), tax: etb(120), commission: etb(60) } as const;
const twoRates = { ...plain, amount: etb(300), rows: [row(1, 100, '0.07'), row(2, 100, '0.19'), row(2, 100, '0.07')] };
const mixedGoods = { ...plain, rows: [row(1, 60), row(2, 40)] };

const registered = () => new RecordStory({ rules: { salesTax: '0.19' } });

/** What the three members and the supplier owe, and the balances of tax and reserve. Debits are positive. */
function readBooks(story: RecordStory): number[] {
  const debts = [...story.members, supplierId].map((id) => story.owes(id));
  expect(story.balance(/^action:/)).toBe(0);
  return [...debts, story.balance('tax'), story.balance('reserve')].map((minor) => minor / 100);
}

function lowerFirstBill(story: RecordStory, amount: number): void {
  const disputes = new Disputes(story);
  const { itemId: lineId, action } = story.account(memberId(1)).items.first()!;
  disputes.decides(disputes.opens({ enterpriseId: memberId(1), lineId, action: action! }), { amount: etb(amount) });
}

describe('A record', () => {
  it.each([
    ['charges the fee on the amount without tax', purchase, [248, 0, 0, -238, 0, -10]],
    ['of a registered group taxes the fee too', { ...purchase, salesTax: '0.19' }, [249.9, 0, 0, -238, -1.9, -10]],
    ['charges each row’s own rate', { ...twoRates, tax: etb(33) }, [107, 226, 0, -333, 0, 0]],
    ['leaves the rest of the tax to freight', { ...twoRates, costs: etb(30), tax: etb(39) }, [119, 250, 0, -369, 0, 0]],
    ['taxes what a discount leaves', { ...twoRates, amount: etb(270), tax: etb(29.7) }, [96.3, 203.4, 0, -299.7, 0, 0]],
    ['shares a discount by value', { ...mixedGoods, amount: etb(90) }, [54, 36, 0, -90, 0, 0]],
    ['of a sale owes its tax, and keeps the commission', sale, [-570, -380, -190, 1320, -120, -60]],
  ])('%s, until it is withdrawn', (_title, statement, books) => {
    const story = registered().records(statement);
    expect(readBooks(story)).toEqual(books);
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    story.approves();
    expect(readBooks(story)).toEqual([0, 0, 0, 0, 0, 0]);
  });

  it.each([
    ['CAMPAIGN', /^income:/],
    ['MACHINE', /^use:/],
  ] as const)('of a %s shows its total as income and as cost', (kind, income) => {
    const story = new RecordStory().records({ ...plain, kind, tax: etb(20), isTurnover: true });
    expect([story.balance(income), story.balance(/^cost:/)]).toEqual([-500_00, 500_00]);
  });

  it.each([
    ['CAMPAIGN', /^income:/],
    ['MACHINE', /^use:/],
  ] as const)('of a %s has less income if mediators lower a bill, while it counts as turnover', (kind, income) => {
    const statement = { ...mixedGoods, kind, amount: etb(100), isTurnover: true };
    const story = new RecordStory().records(statement);
    const readIncomeAndLoss = () => [story.balance(income), story.balance('loss')];
    lowerFirstBill(story, 45);
    expect(readIncomeAndLoss()).toEqual([-85_00, 0]);
    story.corrects({ ...statement, isTurnover: false });
    expect(readIncomeAndLoss()).toEqual([0, 15_00]);
    story.corrects(statement);
    expect(readIncomeAndLoss()).toEqual([-85_00, 0]);
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    story.approves();
    expect(readIncomeAndLoss()).toEqual([0, 0]);
  });

  it('owes no tax on what mediators take off a bill', () => {
    const story = registered().records({ ...purchase, purchaseFee: '0', salesTax: '0.19' });
    lowerFirstBill(story, 119);
    expect([story.balance('loss'), story.balance('tax')]).toEqual([100_00, 19_00]);
    story.does(WithdrawRecordedAction, { reason: 'Entered twice.' });
    story.approves();
    expect([story.balance('loss'), story.balance('tax')]).toEqual([0, 0]);
  });

  it('bears no fee and posts no tax if it was settled outside', () => {
    const story = registered().records({ ...purchase, salesTax: '0.19', settlement: 'OUTSIDE' });
    expect(story.record.current?.parts).toMatchObject([{ amount: etb(200), tax: etb(38) }]);
    expect(story.entries).toEqual([]);
  });

  it.each([
    ['a total above its rows', { ...mixedGoods, amount: etb(110) }, 'amount'],
    ['a total that lacks a digit', { ...mixedGoods, amount: etb(9) }, 'amount'],
    ['less tax than its rates give', { ...twoRates, tax: etb(32) }, 'tax'],
    ['more tax than its rates give', { ...twoRates, tax: etb(34) }, 'tax'],
    ['tax on the sale of a group that is not registered', sale, 'tax'],
    ['a rate of its own in such a group', { ...purchase, salesTax: '0.19' }, 'salesTax'],
    ['a fee on a fair', { ...purchase, kind: 'CAMPAIGN' as const }, 'purchaseFee'],
  ])('is refused with %s', (_title, statement, field) => {
    const { refusal } = new RecordStory().enters(statement);
    expect(refusal).toMatchObject({ field, message: expect.not.stringContaining('grant') });
  });

  it('moves no cent when its day, title, number or order of rows is corrected', () => {
    const story = new RecordStory();
    const rows = story.members.map((enterpriseId) => ({ enterpriseId, quantity: '1' }));
    const statement = { ...plain, amount: etb(100), costs: etb(10), tax: etb(7), rows };
    story.records(statement);
    for (const days of range(1, 6)) {
      const happenedAt = daysBefore(story.flour.happenedAt, days);
      story.corrects({
        ...statement,
        happenedAt,
        title: `Salt ${days}`,
        reference: `${days}`,
        rows: rows.toReversed(),
      });
      expect(story.record.current?.postings).toEqual([]);
    }
  });
});
