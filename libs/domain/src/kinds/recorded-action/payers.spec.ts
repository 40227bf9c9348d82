import { daysAfter, daysBefore, sumMinor } from '@jointly/kernel';
import { ConfirmRecordedAction, WithdrawRecordedAction } from '.';
import { currentDueDate } from '../../accounts/state/account';
import { openItems } from '../../accounts/state/balances';
import { lenderFiguresIn, member, passDays, trustIn } from '../../accounts/trust.fixture';
import { bills, delegateOf, Disputes, etb, memberId, RecordStory, supplierId, treasurer } from '../../testing';

const paid = (number: number, amount: number) => ({ enterpriseId: memberId(number), amount: etb(amount) });
const rows = [1, 2, 3].map((number) => ({ enterpriseId: memberId(number), quantity: '1' }));
const boxes = {
  settlement: 'BILLED' as const,
  amount: etb(100),
  costs: undefined,
  tax: etb(20),
  rows,
  paidBy: [paid(1, 90), paid(2, 30)],
};
const untaxed = { ...boxes, amount: etb(120), tax: undefined };

const listOwed = (story: RecordStory) => rows.map(({ enterpriseId }) => story.owes(enterpriseId) / 100);
const confirm = (story: RecordStory) => story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));

function listOpen(story: RecordStory) {
  const account = story.account(member);
  return openItems(account).map((item) => [item.open / 100, currentDueDate(account.items, item)]);
}

describe('A billed record with payers', () => {
  it('credits them instead of the shop, until the refund', () => {
    const story = new RecordStory().records({ ...boxes, supplierId: undefined, partyName: 'Market' });
    const listBalances = () => [...listOwed(story), story.balance('bank') / 100];
    expect(listBalances()).toEqual([-50, 10, 40, 0]);
    story.pay(memberId(2), 10_00);
    story.pay(memberId(3), 40_00);
    expect(listBalances()).toEqual([-50, 0, 0, 50]);
    story.pay(member, 50_00, { direction: 'OUT' });
    expect(listBalances()).toEqual([0, 0, 0, 0]);
  });

  it.each([
    { purchaseFee: '0.05', salesTax: '0.19' },
    { kind: 'CAMPAIGN', grant: etb(30), isTurnover: true },
    { kind: 'MACHINE', isTurnover: true, partyMemberId: memberId(3) },
  ] as const)('leaves the association’s own accounts as they are without payers: %j', (terms) => {
    const [withPayers, without] = [boxes.paidBy, undefined].map((paidBy) => {
      const story = new RecordStory({ rules: { salesTax: '0.19' } }).records({ ...boxes, ...terms, paidBy });
      return [/^action/, /^tax/, /^reserve/, /^cost/, /^(income|use)/, /^party/].map((name) => story.balance(name));
    });
    expect(withPayers).toEqual(without);
  });

  it('settles the payer’s share before an older bill, and reopens it last', () => {
    const story = new RecordStory();
    bills(story, member, 100_00, 5, 'old');
    expect(story.records(untaxed).openOn(member)).toEqual({ old: 50_00 });
    const moved = { ...untaxed, happenedAt: daysBefore(story.flour.happenedAt, 3) };
    expect(story.corrects(moved).openOn(member)).toEqual({ old: 50_00 });
    expect(story.corrects({ ...moved, amount: etb(150), paidBy: [paid(1, 120), paid(2, 30)] }).openOn(member)).toEqual({
      old: 30_00,
    });
    expect(story.corrects({ ...moved, amount: etb(150), paidBy: [paid(1, 90), paid(2, 60)] }).openOn(member)).toEqual({
      old: 60_00,
    });
  });

  it('neither makes the payer late nor adds a kept commitment', () => {
    const story = new RecordStory();
    bills(story, member, 20_00, 5, 'old');
    confirm(story.records(untaxed));
    passDays(story, 60);
    expect(trustIn(story).dueDates).toEqual([]);
    expect(lenderFiguresIn(story).bills.filter(({ daysPastDue }) => daysPastDue)).toEqual([]);
  });

  it('tells a confirmed share from an unconfirmed increase with the same due date', () => {
    const story = new RecordStory().records(untaxed);
    confirm(story);
    passDays(story, 2);
    story.corrects({ ...untaxed, amount: etb(600), paidBy: [paid(2, 600)] });
    expect(lenderFiguresIn(story)).toMatchObject({ owed: '200.00', unconfirmed: '160.00' });
  });

  it('keeps the rest of a share overdue when its day is corrected', () => {
    const terms = { ...untaxed, paidBy: [paid(2, 120)] };
    const story = new RecordStory().records(terms);
    passDays(story, 100);
    story.pay(member, 30_00);
    story.corrects({ ...terms, happenedAt: daysBefore(story.flour.happenedAt, 3) });
    expect([trustIn(story).overdue, lenderFiguresIn(story).arrearsTo90]).toEqual([1, '10.00']);
  });

  it('counts a refund that is not returned after 90 days', () => {
    const story = new RecordStory().saves(100_00).records(untaxed);
    story.pay(member, 50_00, { direction: 'OUT' });
    passDays(story.corrects({ ...untaxed, paidBy: [paid(2, 120)] }), 91);
    expect([trustIn(story).overdue, lenderFiguresIn(story).arrearsTo90]).toEqual([2, '90.00']);
  });

  it('gives a wrongly named payer the usual time to pay its share and to return its refund', () => {
    const story = new RecordStory().saves(100_00).records(untaxed);
    story.pay(member, 50_00, { direction: 'OUT' });
    passDays(story, 60);
    story.corrects({ ...untaxed, paidBy: [paid(2, 120)] });
    const dueAt = daysAfter(story.world.now, 30);
    expect(listOpen(story)).toEqual([
      [40, dueAt],
      [50, dueAt],
    ]);
  });

  it.each([
    [[paid(1, 5), paid(2, 115)], 25],
    [[paid(2, 120)], 30],
  ])('gives a new term only to what a lowered outlay adds to an open share: %j', (paidBy, added) => {
    const story = new RecordStory().records({ ...untaxed, paidBy: [paid(1, 30), paid(2, 90)] });
    const overdue = listOpen(story);
    passDays(story, 60);
    story.corrects({ ...untaxed, paidBy });
    expect(listOpen(story)).toEqual([...overdue, [added, daysAfter(story.world.now, 30)]]);
    story.corrects({ ...untaxed, paidBy: [paid(1, 30), paid(2, 90)] });
    expect(listOpen(story)).toEqual(overdue);
    story.corrects({ ...untaxed, paidBy }).does(WithdrawRecordedAction, { reason: 'Wrong.' });
    story.approves();
    expect(listOpen(story)).toEqual([]);
  });

  it('has the fee and the tax of the same record without payers', () => {
    const [withPayers, without] = [boxes.paidBy, undefined].map((paidBy) => {
      const story = new RecordStory().records({ ...boxes, paidBy, purchaseFee: '0.05' });
      const { parts } = story.record.current!;
      return [parts.map(({ amount, fee }) => [amount, fee]), sumMinor(parts.map(({ tax }) => tax))];
    });
    expect(withPayers).toEqual(without);
  });

  it('asks a refund back with the usual term after a withdrawal', () => {
    const story = new RecordStory().saves(100_00).records(untaxed);
    story.pay(member, 50_00, { direction: 'OUT' });
    passDays(story, 60);
    story.does(WithdrawRecordedAction, { reason: 'Wrong.' });
    story.approves();
    expect(listOpen(story)).toEqual([[50, daysAfter(story.world.now, 30)]]);
    expect(story.balance(/^(action|cost|income|loss|tax)/)).toBe(0);
  });

  it('bills only the differences of each correction', () => {
    const story = new RecordStory().records({ ...untaxed, paidBy: undefined });
    const postedBy = (changes: object) =>
      story.corrects({ ...untaxed, ...changes }).record.current?.postings.map(({ amount }) => amount.minor / 100);
    expect(postedBy({})).toEqual([120, -90, -30]);
    expect(postedBy({ paidBy: [paid(1, 100), paid(2, 20)] })).toEqual([-10, 10]);
    expect(postedBy({ paidBy: [] })).toEqual([-120, 100, 20]);
    expect(postedBy({ settlement: 'OUTSIDE' })).toEqual([120, -40, -40, -40]);
    expect(postedBy({})).toEqual([40, 40, 40, -90, -30]);
    story.does(WithdrawRecordedAction, { reason: 'Wrong.' });
    story.approves();
    expect([...listOwed(story), story.owes(supplierId)]).toEqual([0, 0, 0, 0]);
  });
});

test.each([
  [{ paidBy: [paid(1, 100)] }, 'PAYERS_DO_NOT_ADD_UP', 'paidBy'],
  [{ paidBy: [paid(1, 60), paid(1, 60)] }, 'INVALID_INPUT', 'paidBy.1.enterpriseId'],
  [{ paidBy: [paid(1, 120), paid(2, 0)] }, 'AMOUNT_NOT_POSITIVE', 'paidBy.1.amount'],
  [{ paidBy: [paid(99, 120)] }, 'NOT_FOUND', 'paidBy.0.enterpriseId'],
  [{ partyMemberId: member }, 'INVALID_INPUT', 'paidBy.0.enterpriseId'],
  [{ kind: 'SALE', tax: undefined }, 'INVALID_INPUT', 'paidBy'],
  [{ kind: 'CAMPAIGN', grant: etb(10), settlement: 'OUTSIDE' }, 'INVALID_INPUT', 'settlement'],
  [{ evidence: undefined }, 'EVIDENCE_NEEDED', 'evidence'],
] as const)('Payers are refused with %j', (changes: object, code, field) => {
  expect(new RecordStory().enters({ ...boxes, ...changes }).refusal).toMatchObject({ code, field });
});

test.each([
  [{ amount: etb(90), paidBy: [paid(2, 90)] }, 'CONFIRMED'],
  [{ paidBy: [paid(3, 120)] }, 'NONE'],
  [{ paidBy: [] }, 'NONE'],
])('A confirmation stays only with the same payer: %j', (changes, answer) => {
  const story = new RecordStory().records({ ...untaxed, paidBy: [paid(2, 120)] });
  confirm(story);
  expect(story.corrects({ ...untaxed, ...changes }).record.current?.parts[0]?.answer).toBe(answer);
});

test.each([
  ['BILLED', false],
  ['OUTSIDE', true],
] as const)('An officer whose firm paid without a row is enough to approve %s: %s', (settlement, isEnough) => {
  const story = new RecordStory({ members: 4 }).owns(treasurer, 4);
  story.records({ ...boxes, settlement, paidBy: [paid(4, 120)] });
  expect(story.record.current !== undefined).toBe(isEnough);
});

it('A share that is withdrawn and entered again gets its payment back from the bill for a wrong refund', () => {
  const story = new RecordStory().saves(1000_00).records(untaxed);
  const right = { ...untaxed, paidBy: [paid(2, 120)] };
  story.pay(member, 50_00, { direction: 'OUT' });
  story.corrects(right);
  const [shareId] = Object.keys(story.openOn(member)).filter((id) => story.openOn(member)[id] === 40_00);
  story.pay(member, 15_00, { obligationId: shareId! });
  story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
  story.approves();
  expect(Object.values(story.corrects(right).openOn(member)).sort()).toEqual([25_00, 50_00]);
});

it.each<[string, (story: RecordStory, billId: string) => unknown]>([
  ['open', () => undefined],
  ['written off', (story, billId) => story.writeOff(member, billId)],
  [
    'disputed',
    (story, lineId) =>
      new Disputes(story).opens({ enterpriseId: member, lineId, action: { kind: 'recordedAction', id: story.id } }),
  ],
])(
  'A wrong outlay pays nothing once its record is withdrawn, if the bill that took it back is %s',
  (_state, change) => {
    const story = new RecordStory();
    bills(story, member, 100_00, 5, 'old');
    story.records({ ...untaxed, paidBy: [paid(1, 30), paid(2, 90)] }).corrects({ ...untaxed, paidBy: [paid(2, 120)] });
    passDays(story, 40);
    change(
      story,
      Object.keys(story.openOn(member)).find((id) => story.openOn(member)[id] === 30_00)!,
    );
    story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
    story.approves();
    expect([story.openOn(member), story.balance('loss')]).toEqual([{ old: 100_00 }, 0]);
  },
);

it.each<[string, (story: RecordStory, billId: string) => unknown]>([
  ['open', () => undefined],
  ['written off', (story, billId) => story.writeOff(member, billId)],
  ['paid', (story, obligationId) => story.pay(member, 25_00, { obligationId })],
])('A record that is entered again leaves the bill for a lowered outlay %s', (_state, change) => {
  const right = { ...untaxed, paidBy: [paid(1, 5), paid(2, 115)] };
  const story = new RecordStory().records({ ...untaxed, paidBy: [paid(1, 30), paid(2, 90)] }).corrects(right);
  passDays(story, 40);
  change(
    story,
    Object.keys(story.openOn(member)).find((id) => story.openOn(member)[id] === 25_00)!,
  );
  const listFigures = () => [Object.values(story.openOn(member)).sort(), story.balance('loss')];
  const before = listFigures();
  story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
  story.approves();
  story.corrects(right);
  expect(listFigures()).toEqual(before);
});

it('A record that is entered again does not write off what the member paid after a write-off', () => {
  const unpaid = { ...untaxed, paidBy: [] };
  const story = new RecordStory().records(unpaid);
  const findBillId = () => Object.keys(story.openOn(member))[0]!;
  passDays(story, 40);
  story.writeOff(member, findBillId());
  const raised = { ...unpaid, amount: etb(300), happenedAt: daysBefore(story.flour.happenedAt, 5) };
  story.corrects(raised).pay(member, 15_00, { obligationId: findBillId() });
  story.does(WithdrawRecordedAction, { reason: 'A mistake.' });
  story.approves();
  story.corrects(raised);
  expect([story.owes(member), story.balance('loss')]).toEqual([60_00, 25_00]);
});
