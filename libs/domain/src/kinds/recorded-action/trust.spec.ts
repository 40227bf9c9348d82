import { daysAfter, daysBefore } from '@jointly/kernel';
import { ConfirmRecordedAction, ObjectToRecordedAction, WithdrawRecordedAction } from '.';
import { openItems } from '../../accounts/state/balances';
import { lenderFiguresIn, member, passDays, trustIn } from '../../accounts/trust.fixture';
import { bills, delegateOf, etb, paper, RecordStory, supplierId } from '../../testing';

const billed = { settlement: 'BILLED' } as const;
const sale = { ...billed, kind: 'SALE' } as const;

const confirm = (story: RecordStory) => story.does(ConfirmRecordedAction, { enterpriseId: member }, delegateOf(member));
const object = (story: RecordStory) =>
  story.does(ObjectToRecordedAction, { enterpriseId: member, reason: 'We took less.' }, delegateOf(member));

function withdraw(story: RecordStory): void {
  story.does(WithdrawRecordedAction, { reason: 'Wrong.' });
  expect(story.approves().refusal).toBeUndefined();
}

/** The member got a bill of 100 that many days ago, with a term of 40 days. */
function owing(dayCount: number): RecordStory {
  const story = new RecordStory();
  bills(story, member, 100_00, 40, 'old');
  passDays(story, dayCount);
  return story;
}

describe('An older bill beside a record', () => {
  it('is open again after a withdrawal, and only the payout becomes a new debt', () => {
    const story = owing(90).records(sale);
    story.pay(supplierId, 480_00, { direction: 'IN' });
    story.pay(member, 125_00, { direction: 'OUT' });
    withdraw(story);
    const dueIn = (dayCount: number) => [{ dueAt: daysAfter(story.world.now, dayCount) }];
    expect(openItems(story.account(member))).toMatchObject([
      { itemId: 'old', open: 100_00, dues: dueIn(-50) },
      { kind: 'OBLIGATION', open: 125_00, dues: dueIn(30) },
    ]);
  });

  it('gets a payment that was made before the approval of a sale, and entered after it', () => {
    const story = owing(90).records(sale);
    story.pay(member, 100_00, { paidAt: daysBefore(story.world.now, 60), evidence: paper, obligationId: 'old' });
    expect(lenderFiguresIn(story).bills).toMatchObject([{ daysPastDue: 0, payments: [{ amount: '100.00' }] }]);
  });

  it.each([
    ['the row is not confirmed', false, 0],
    ['it was made before the approval', true, 3],
  ])('keeps a payment that names no bill if %s', (_title, isConfirmed, daysAgo) => {
    const story = owing(5).records(billed);
    if (isConfirmed) confirm(story);
    story.pay(member, 60_00, { paidAt: daysBefore(story.world.now, daysAgo) });
    expect(story.account(member).items.get('old')?.open).toBe(40_00);
  });
});

test('A record for a lender shows a past action only while it is confirmed and unpaid', () => {
  const story = owing(90).records(billed);
  passDays(story, 35);
  const plain = lenderFiguresIn(owing(125));
  expect(lenderFiguresIn(story)).toEqual(plain);
  confirm(story);
  expect(lenderFiguresIn(story)).toEqual({ ...plain, bills: expect.any(Array), owed: '355.00', arrearsTo30: '255.00' });
  object(story);
  expect(lenderFiguresIn(story)).toEqual(plain);
  confirm(story);
  story.pay(member, 255_00, { obligationId: openItems(story.account(member))[1]!.itemId });
  expect(lenderFiguresIn(story)).toEqual(plain);
});

describe('A member’s answer to a record', () => {
  const { happenedAt, rows } = new RecordStory().flour;

  describe.each([false, true])('after an objection: %s', (hasObjected) => {
    it.each([
      ['nothing changes', [{}], 1],
      ['the day changes', [{ happenedAt: daysBefore(happenedAt, 1) }], 1],
      ['the row is lowered', [{ rows: rows.with(0, { enterpriseId: member, quantity: '200' }) }], 1],
      ['the bill is lowered and restored', [{ amount: etb(400) }, {}], 1],
      ['the bill is raised', [{ amount: etb(500) }], 0],
    ])('decides whether a confirmed bill stays overdue if %s', (_title, corrections, overdue) => {
      const story = new RecordStory().records(billed);
      confirm(story);
      passDays(story, 84);
      if (hasObjected) object(story);
      for (const changes of corrections) story.corrects({ ...billed, ...changes, upholds: [member] });
      expect(trustIn(story)).toMatchObject({ overdue, byAccount: { overdue } });
    });
  });

  it.each([
    ['a settled row is billed', {}, billed],
    ['proceeds are lowered', sale, { ...sale, amount: etb(400) }],
  ])('is asked for again if %s', (_title, before, after) => {
    const story = new RecordStory().records(before);
    confirm(story);
    expect(story.corrects(after).record.current?.parts[0]?.answer).toBe('NONE');
  });

  it.each([
    ['withdrawn', withdraw],
    ['removed', (story: RecordStory) => story.corrects({ rows: rows.slice(1) })],
  ])('stays an objection if the same row is %s and entered again', (_title, takeOut) => {
    const answers = ['300', '250'].map((quantity) => {
      const story = new RecordStory().records();
      object(story);
      takeOut(story);
      story.corrects({ rows: rows.with(0, { enterpriseId: member, quantity }) });
      return story.record.current?.parts[0]?.answer;
    });
    expect(answers).toEqual(['OBJECTED', 'NONE']);
  });
});
