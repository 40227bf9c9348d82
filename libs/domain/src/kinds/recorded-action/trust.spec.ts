import { daysAfter, daysBefore } from '@jointly/kernel';
import { ConfirmRecordedAction, ObjectToRecordedAction, WithdrawRecordedAction } from '.';
import { openItems } from '../../accounts/state/balances';
import { lenderFiguresIn, member, passDays, trustIn } from '../../accounts/trust.fixture';
import { bills, delegateOf, Disputes, etb, paper, RecordStory, supplierId } from '../../testing';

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

describe('A bill of 255 that the member has not confirmed', () => {
  function billedDaysAgo(dayCount: number): RecordStory {
    const story = new RecordStory().records(billed);
    passDays(story, dayCount);
    return story;
  }

  function expectOverdue(story: RecordStory, daysPastDue: number): void {
    const overdue = Math.sign(daysPastDue);
    expect(trustIn(story)).toMatchObject({ overdue, byAccount: { overdue } });
    expect(lenderFiguresIn(story)).toMatchObject({ owed: '255.00', balance: '255.00', bills: [{ daysPastDue }] });
    expect(lenderFiguresIn(story).daysLate).toBe(daysPastDue.toFixed(1));
  }

  it.each([
    [89, 0],
    [91, 61],
    [200, 170],
  ])('is owed after %d days, and %d days late', (dayCount, daysPastDue) => {
    const story = billedDaysAgo(dayCount);
    expectOverdue(story, daysPastDue);
    expect(lenderFiguresIn(story)).toMatchObject({ unconfirmed: '255.00', bills: [{ isUnconfirmed: true }] });
    expect(lenderFiguresIn(story, 5)).toMatchObject({ owed: '0.00', bills: [] });
  });

  it('counts as soon as it is confirmed', () => {
    const story = billedDaysAgo(35);
    confirm(story);
    expectOverdue(story, 5);
    expect(lenderFiguresIn(story).unconfirmed).toBe('0.00');
  });

  it.each([billed, {}])('does not count during an objection to the version %j', (first) => {
    const story = new RecordStory().records(first);
    object(story);
    passDays(story.corrects(billed), 170);
    expectOverdue(story, 0);
    expectOverdue(story.corrects({ ...billed, upholds: [member] }), 140);
  });

  it('does not count during a dispute', () => {
    const story = billedDaysAgo(100);
    const disputes = new Disputes(story);
    const { itemId: lineId, action } = openItems(story.account(member))[0]!;
    const opened = disputes.opens({ enterpriseId: member, lineId, action: action! });
    expectOverdue(story, 0);
    disputes.withdraws(opened, delegateOf(member));
    expectOverdue(story, 70);
  });

  it.each([
    [80, []],
    [100, [{ daysPastDue: 70 }]],
  ])('is listed for a lender only if its payment on day %d was late', (dayCount, listed) => {
    const story = billedDaysAgo(dayCount);
    story.pay(member, 255_00);
    expect(lenderFiguresIn(story)).toMatchObject({ bills: listed, billed: '0.00' });
  });
});

describe('A member’s answer to a record', () => {
  const { happenedAt, rows } = new RecordStory().flour;

  describe.each([false, true])('after an objection: %s', (hasObjected) => {
    it.each([
      ['nothing changes', [{}], 1],
      ['the day changes', [{ happenedAt: daysBefore(happenedAt, 1) }], 1],
      ['the row is lowered', [{ rows: rows.with(0, { enterpriseId: member, quantity: '200' }) }], 1],
      ['the bill is lowered and restored', [{ amount: etb(400) }, {}], 1],
      ['the bill is raised', [{ amount: etb(500) }], hasObjected ? 0 : 1],
      [
        'it is raised and moved',
        [{ amount: etb(500) }, { amount: etb(500), happenedAt: daysBefore(happenedAt, 1) }],
        hasObjected ? 0 : 1,
      ],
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
