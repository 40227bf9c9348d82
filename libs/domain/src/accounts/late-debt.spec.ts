// Only paying, an excuse or a corrected mistake makes a late bill look better. Unless a test says otherwise, the member
// has paid nothing of a bill of 9,000 that is 80 days overdue.
import { daysAfter, later, systemActor } from '@jointly/kernel';
import { bills, etb, idIn, PurchaseStory, treasurer, type Answer } from '../testing';
import { goods, voids } from './billing-again.fixture';
import { PostObligation, WriteOff } from './commands';
import { LateDebt } from './late-debt.fixture';
import { makePaymentReference } from './rules/payment-reference';
import { sumOfDebt } from './state/debts';
import { wholeBillId } from './state/item-ids';
import { itemsOfDocument } from './state/items';
import { member, passDays, trustIn } from './trust.fixture';

const reverseWithTime = ({ story }: LateDebt, posted: Answer) =>
  story.reverse(member, idIn(posted, 'itemId'), daysAfter(story.world.now, 30));

function writeOffBackdated({ story, pickBill }: LateDebt): Answer {
  const writeOff = { itemId: pickBill(0), reason: 'Closed down', datedAt: daysAfter(story.world.now, -100) };
  return story.confirm(story.world.ask(WriteOff, { party: { kind: 'MEMBER', id: member }, ...writeOff }, treasurer));
}

describe.each<[string, (debt: LateDebt) => Answer]>([
  ['payment', ({ story }) => story.pay(member, 9_000_00)],
  ['write-off', ({ story, pickBill }) => story.writeOff(member, pickBill(0))],
  ['backdated write-off', writeOffBackdated],
])('A bill is as late as before if its %s is reversed', (_name, settle) => {
  const reversals: Record<string, (debt: LateDebt, posted: Answer) => unknown> = {
    'with a new due date': reverseWithTime,
    'while the invoice is voided'(debt, posted) {
      debt.voidInvoice();
      debt.story.reverse(member, idIn(posted, 'itemId'));
      debt.correct(9_000);
    },
    'by an entry that waits until the invoice is entered again'(debt, posted) {
      debt.voidInvoice();
      const entered = debt.story.entersReversal(member, idIn(posted, 'itemId'), daysAfter(debt.story.world.now, 30));
      debt.correct(9_000);
      debt.story.confirm(entered);
    },
  };

  it.each(Object.entries(reversals))('%s', (_how, reverse) => {
    const debt = new LateDebt();
    const { expected, dueDates } = trustIn(debt.story);
    reverse(debt, settle(debt));
    expect([debt.sumOverdue(), trustIn(debt.story)]).toMatchObject([9_000_00, { expected, dueDates }]);
  });
});

it.each(['late', 'in time'])('A late payment stays late if a small one that was %s is reversed', (when) => {
  const debt = new LateDebt({ days: when === 'late' ? 100 : 0 });
  const { story } = debt;
  const small = story.pay(member, 1_00);
  passDays(story, 40);
  story.pay(member, 8_999_00);
  reverseWithTime(debt, small);
  story.pay(member, 1_00);
  expect(trustIn(story).commitments).toMatchObject({ k: 3, n: 4 });
});

it.each([0, 9_000_00])('A bill of which %d were paid is as before after corrections up, down and back', (paid) => {
  const debt = new LateDebt({ paid });
  bills(debt.story, member, 20_000_00, -10, 'other');
  const { commitments } = trustIn(debt.story);
  for (const birr of [9_900, 900, 9_000]) debt.correctUnderSameNumber(birr);
  expect([debt.sum('OBLIGATION', 'open'), debt.sumOverdue()]).toEqual([9_000_00 - paid, 9_000_00 - paid]);
  expect(trustIn(debt.story).commitments).toEqual(commitments);
});

it.each([
  ['before', 0],
  ['before', 40],
  ['after', 0],
  ['after', 40],
])('Freight billed %s the goods stays its own debt if their lowered bill is corrected on day %d', (when, days) => {
  const story = new PurchaseStory().order().deliver('600');
  const billFreight = () => story.invoice([{ kind: 'FREIGHT', minor: 600_00 }], 'F');
  if (when === 'before') billFreight();
  let invoiceId = story.invoice(goods(48_000_00), 'G');
  if (when === 'after') billFreight();
  const action = { kind: 'bulkPurchase', id: story.id } as const;
  const credit = { itemId: 'moved', action, amount: etb(-10), corrects: true, revises: true } as const;
  story.does(PostObligation, { party: { kind: 'MEMBER', id: member }, ...credit }, systemActor);
  passDays(story, days);
  for (const birr of [8_500, 9_000]) {
    voids(story, invoiceId);
    invoiceId = story.invoice(goods(birr * 600), 'G');
    const { items } = story.account(member);
    const freightBill = itemsOfDocument(items, 'F')[0]!;
    const goodsBill = items.get(wholeBillId(itemsOfDocument(items, 'G').at(-1)!.itemId))!;
    expect([freightBill, goodsBill].map((bill) => sumOfDebt(items, bill, 'left'))).toEqual([100_00, (birr - 10) * 100]);
  }
});

describe('A write-off', () => {
  it.each([
    [9_000, 'NOTHING_OPEN', 9_000_00],
    [5_000, 'ABOVE_OPEN', 5_000_00],
    [4_500, undefined, 9_000_00],
  ])('of %d that is entered twice covers no later increase', (birr, code, loss) => {
    const debt = new LateDebt();
    const { story } = debt;
    const writeOff = { itemId: debt.pickBill(0), amount: etb(birr), reason: 'Closed down' };
    const enter = () =>
      story.wait(2).world.ask(WriteOff, { party: { kind: 'MEMBER', id: member }, ...writeOff }, treasurer);
    const answers = [enter(), enter()].map((entered) => story.confirm(entered));
    debt.correct(10_000);
    expect([story.owes(member), story.balance('loss')]).toEqual([10_000_00 - loss, loss]);
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([undefined, code]);
  });

  it.each([9_000_00, 400_00])('covers no increase after a payment of %d has replaced it', (paid) => {
    const debt = new LateDebt();
    const { story } = debt;
    story.writeOff(member, debt.pickBill(0));
    const payment = story.pay(member, paid, { obligationId: debt.pickBill(0) });
    debt.correct(10_000);
    expect([story.owes(member), story.balance('loss')]).toEqual([1_000_00, 9_000_00 - paid]);
    story.reverse(member, idIn(payment, 'itemId'));
    expect([story.owes(member), story.balance('loss')]).toEqual([1_000_00, 9_000_00]);
  });

  it.each([{}, { obligationId: 'other' }])('is replaced by a payment with several references and %j', (choice) => {
    const { story, pickBill } = new LateDebt();
    bills(story, member, 400_00, 0, 'other');
    const billIds = [pickBill(0), 'other'];
    for (const id of billIds) story.wait(2).writeOff(member, id);
    story.pay(member, 9_300_00, { ...choice, reference: billIds.map(makePaymentReference).join(' and ') });
    expect([story.owes(member), story.balance('loss')]).toEqual([0, 100_00]);
  });

  it('of a supplier’s voided invoice for goods does not cover its invoice for freight', () => {
    const debt = new LateDebt();
    const { story, invoiceId } = debt;
    const { supplierId } = story.purchase.invoices.get(invoiceId!)!;
    story.writeOff(supplierId, invoiceId!);
    debt.voidInvoice();
    story.invoice([{ kind: 'FREIGHT', minor: 600_00 }], 'F');
    expect(story.owes(supplierId)).toBe(-600_00);
    debt.correct(8_000);
    expect(story.owes(supplierId)).toBe(-600_00);
  });
});

describe('A decision', () => {
  it.each([0, 1])('takes off an increase before the arrears, if the dispute names bill %d', (choice) => {
    const debt = new LateDebt({ paid: 8_000_00 });
    debt.correct(10_000);
    debt.openDispute(choice);
    debt.decide(etb(9_000));
    expect([debt.story.owes(member), debt.sumOverdue()]).toEqual([1_000_00, 1_000_00]);
    debt.correct(10_000);
    expect([debt.story.owes(member), debt.sumOverdue()]).toEqual([1_000_00, 1_000_00]);
  });

  it.each([900, 4_000, 7_000, 10_000])('holds although the bill was %d by mistake when it was made', (wrong) => {
    const debt = new LateDebt();
    debt.openDispute(0);
    debt.correct(wrong);
    debt.decide(etb(4_000));
    expect(debt.sumOverdue()).toBe(Math.min(wrong, 4_000) * 100);
    debt.correct(9_000);
    expect([debt.story.owes(member), debt.sumOverdue()]).toEqual([4_000_00, 4_000_00]);
    debt.correct(9_500);
    expect([debt.story.owes(member), debt.sumOverdue()]).toEqual([4_500_00, 4_000_00]);
    debt.decide();
    expect(debt.story.owes(member)).toBe(9_500_00);
    expect(debt.story.world.startOver()).toEqual([]);
  });
});

describe.each([
  [9_000, 4_000_00],
  [7_000, 4_000_00],
  [9_000, 1_000_00],
])('Mediators lower a bill to 4,000 in time, and restore %d after %d were paid late.', (birr, paid) => {
  function restore(): LateDebt {
    const debt = new LateDebt({ days: 10 });
    debt.openDispute(0);
    debt.decide(etb(4_000));
    passDays(debt.story, 32);
    debt.story.pay(member, paid);
    passDays(debt.story, 80);
    debt.decide(etb(birr));
    return debt;
  }

  it('Only the restored amount gets time, also if the invoice is entered again', () => {
    const debt = restore();
    const figures = () => [debt.story.owes(member), debt.sumOverdue(), trustIn(debt.story).commitments];
    const expected = [birr * 100 - paid, 4_000_00 - paid, { k: 3, n: 4 }];
    expect(figures()).toMatchObject(expected);
    debt.correct(9_000);
    expect(figures()).toMatchObject(expected);
    debt.correct(10_000);
    expect([debt.story.owes(member), debt.sumOverdue()]).toEqual([birr * 100 + 1_000_00 - paid, 4_000_00 - paid]);
    expect(debt.story.world.startOver()).toEqual([]);
  });

  it.each([undefined, 5_000, 2_000])(
    'Cancelling the bill cancels all of it, after a further decision on %s',
    (last) => {
      const debt = restore();
      if (last) debt.decide(etb(last));
      const cancellation = { itemId: 'cancellation', action: debt.action, undoes: debt.pickBill(0) };
      debt.story.does(PostObligation, { party: { kind: 'MEMBER', id: member }, ...cancellation }, systemActor);
      expect([debt.story.owes(member), debt.story.balance('loss')]).toEqual([-paid, 0]);
    },
  );
});

it.each([
  [1, false],
  [24, true],
])('A bill that is disputed %d hours after the time of its due date lapses meanwhile: %s', (hours, lapses) => {
  const debt = new LateDebt({ days: 30 });
  const { world } = debt.story;
  world.now = later(world.now, hours * 3_600_000);
  debt.openDispute(0);
  world.now = later(daysAfter(world.now, 30), -60_000);
  trustIn(debt.story);
  expect(debt.list('OBLIGATION')[0]!.lapsed !== undefined).toBe(lapses);
});
