import { days, later, money, systemActor } from '@jointly/kernel';
import * as fc from 'fast-check';
import { RecordInvoice, VoidInvoice } from '../../kinds/bulk-purchase';
import { etb, idIn, memberId, paper, PurchaseStory, supplierId, treasurer } from '../../testing';
import { differenceId, PostObligation, WriteOff } from '..';

const member = memberId(1);
const party = { kind: 'MEMBER' as const, id: member };

/** The member owes these bills, the first one due first. Differences of up to 1.00 are let go. */
function owing(...bills: number[]) {
  const story = new PurchaseStory({ rules: { smallDifferenceLimit: etb(1) } });
  for (const [place, minor] of bills.entries()) {
    const dueAt = later(story.world.now, days(30 + place));
    const action = { kind: 'campaign', id: 'campaign_1' } as const;
    story.does(
      PostObligation,
      { party, itemId: `bill_${place}`, action, amount: story.money(minor), dueAt },
      systemActor,
    );
  }
  const pays = (minor: number, more = {}): string => {
    const entered = story.enter(member, minor, more);
    story.confirm(entered);
    return idIn(entered, 'itemId');
  };
  const reverses = (itemId: string): string => {
    const entered = story.entersReversal(member, itemId);
    story.confirm(entered);
    return idIn(entered, 'itemId');
  };
  const books = () => ['bank', 'expense:differences', 'revenue:differences'].map((name) => story.balance(name));
  return { story, pays, reverses, books };
}

describe('A small difference between a payment and its bill', () => {
  it.each([
    ['0.28 too little', 79_848_00, [79_848_00, 28, 0]],
    ['0.07 too much', 79_848_35, [79_848_35, 0, -7]],
  ])('is waived if it is %s, and the bill is settled', (_, paid, expected) => {
    const { story, pays, books } = owing(79_848_28);
    pays(paid);
    expect([story.openOn(member), books()]).toEqual([{}, expected]);
  });

  it.each([
    ['above the limit', 1_000_00, 998_99],
    ['above 1 % of the bill', 50_00, 49_49],
    ['above the limit and in the member’s favour', 1_000_00, 1_001_01],
  ])('stays open if it is %s', (_, billed, paid) => {
    const { story, pays } = owing(billed);
    pays(paid);
    expect(story.owes(member)).toBe(billed - paid);
  });

  it('stays open in an association without the rule', () => {
    const story = new PurchaseStory().charge();
    story.pay(member, story.owes(member) - 1);
    expect(story.owes(member)).toBe(1);
  });

  it('counts as paid on time in the member’s payment record if it is waived after a punctual payment', () => {
    const { story, pays } = owing(100_00);
    pays(99_72);
    const outcomes = story
      .wait(100)
      .world.facts()
      .filter((statement) => statement.fact === 'obligationDischarged');
    expect(new Set(outcomes.map(({ outcome }) => outcome))).toEqual(new Set(['1']));
  });

  it('is waived only once for each bill', () => {
    const { story, pays, reverses } = owing(100_00);
    const first = pays(50_00);
    pays(49_50);
    reverses(first);
    pays(49_50);
    expect(story.owes(member)).toBe(50);
  });

  it('can’t have its waiver reversed separately from the payment', () => {
    const { story, pays } = owing(100_00);
    expect(story.entersReversal(member, differenceId(pays(99_72))).refusal?.code).toBe('PART_OF_PAYMENT');
  });

  it('loses its waiver when the payment is reversed, and regains it when that reversal is reversed', async () => {
    const bills = fc.array(fc.integer({ min: 20_00, max: 300_00 }), { minLength: 1, maxLength: 3 });
    await fc.assert(
      fc.property(bills, fc.integer({ min: -120, max: 120 }), (amounts, off) => {
        const { story, pays, reverses, books } = owing(...amounts);
        const now = () => [story.openOn(member), books()];
        const before = now();
        const payment = pays(amounts.reduce((sum, amount) => sum + amount) + off);
        const paid = now();
        const reversal = reverses(payment);
        expect(now()).toEqual(before);
        const restoration = reverses(reversal);
        expect(now()).toEqual(paid);
        reverses(restoration);
        expect(now()).toEqual(before);
      }),
      { seed: 52, numRuns: 25 },
    );
  });
});

it('One payment settles the bills that it names, and leaves an earlier one open', () => {
  const { story, pays } = owing(100_00, 30_00, 50_00);
  pays(80_00, { obligationId: 'bill_1', furtherObligationIds: ['bill_2'] });
  expect(story.openOn(member)).toEqual({ bill_0: 100_00 });
  const unknown = story.enter(member, 1_00, { obligationId: 'bill_0', furtherObligationIds: ['bill_9'] });
  expect(unknown.refusal).toMatchObject({ code: 'NOT_FOUND', field: 'furtherObligationIds' });
});

it('A bill that is not due yet can be written off only with the flag beforeDue', () => {
  const { story } = owing(100_00);
  const writeOff = { party, itemId: 'bill_0', reason: 'The firm has closed.' };
  expect(story.world.ask(WriteOff, writeOff, treasurer).refusal?.code).toBe('NOT_OVERDUE');
  story.confirm(story.world.ask(WriteOff, { ...writeOff, beforeDue: true }, treasurer));
  expect([story.owes(member), story.balance('loss')]).toEqual([0, 100_00]);
});

describe('A supplier’s bill of 1,000 USD for an offer that was awarded at a rate of 130 birr', () => {
  const usd = (amount: number) => money(amount * 100, 'USD');

  function billed() {
    const tiers = [{ from: '0', unitPrice: { amount: '2', currency: 'USD' } }];
    const offer = { deliveryDays: 5, exchange: { rate: '130', source: 'National Bank' } };
    const story = new PurchaseStory({ wants: ['100', '150', '250'], tiers, offer }).order().deliver('500');
    const invoice = (number: string, amount = usd(1000), more = {}) =>
      story.tries(
        RecordInvoice,
        { supplierId, number, lines: [{ kind: 'GOODS', amount }], evidence: paper, ...more },
        treasurer,
      );
    const obligationId = idIn(invoice('U-1'), 'invoiceId');
    const enters = (dollars: number, birr: number) =>
      story.enter(supplierId, birr * 100, { obligationId, foreignAmount: usd(dollars) });
    const books = () => ['bank', 'revenue:exchange', 'expense:exchange'].map((name) => story.balance(name) / 100);
    return { story, invoice, obligationId, enters, books };
  }

  it.each([
    [127_000, [-127_000, -3_000, 0]],
    [133_000, [-133_000, 0, 3_000]],
    [130_000, [-130_000, 0, 0]],
  ])('is settled by 1,000 USD bought for %d birr, and members’ bills do not change', (birr, expected) => {
    const { story, enters, books } = billed();
    const entered = enters(1000, birr);
    story.confirm(entered);
    expect([story.openOn(supplierId), books(), story.owes(member)]).toEqual([{}, expected, 26_000_00]);
    const reversal = story.entersReversal(supplierId, idIn(entered, 'itemId'));
    story.confirm(reversal);
    expect([Object.values(story.openOn(supplierId)), books()]).toEqual([[-130_000_00], [0, 0, 0]]);
    story.reverse(supplierId, idIn(reversal, 'itemId'));
    expect([story.openOn(supplierId), books()]).toEqual([{}, expected]);
  });

  it('is paid in parts, each at its own rate', () => {
    const { story, enters, books } = billed();
    story.confirm(enters(400, 53_200));
    expect(Object.values(story.openOn(supplierId))).toEqual([-78_000_00]);
    story.confirm(enters(600, 76_200));
    expect([story.openOn(supplierId), books()]).toEqual([{}, [-129_400, -1_800, 1_200]]);
  });

  it('keeps its exchange gain if a credit note follows, or if it is voided and recorded again', () => {
    const { story, invoice, obligationId, enters, books } = billed();
    story.confirm(enters(1000, 127_000));
    const note = idIn(invoice('C-1', usd(100), { credits: obligationId }), 'invoiceId');
    expect(story.owes(supplierId)).toBe(13_000_00);
    for (const invoiceId of [note, obligationId]) story.does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);
    invoice('U-2');
    expect([story.openOn(supplierId), books()]).toEqual([{}, [-127_000, -3_000, 0]]);
  });

  it('refuses more dollars than are open, a rate that is far off, and other currencies', () => {
    const { story, invoice, obligationId, enters } = billed();
    const euros = money(1000_00, 'EUR');
    const answers = [
      enters(1001, 127_000),
      enters(1000, 12_700),
      story.enter(supplierId, 127_000_00, { obligationId, foreignAmount: euros }),
      story.enter(member, 100_00, { foreignAmount: usd(1) }),
      invoice('E-1', euros),
    ];
    const codes = ['ABOVE_FOREIGN_BILL', 'UNLIKELY_RATE', 'WRONG_CURRENCY', 'INVALID_INPUT', 'WRONG_CURRENCY'];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual(codes);
  });

  it('refuses a further payment while a full payment awaits confirmation', () => {
    const { enters } = billed();
    enters(1000, 127_000);
    expect(enters(20, 2_540).refusal?.code).toBe('ABOVE_CREDIT');
  });

  it('can be paid in dollars also if it was recorded in the book’s currency', () => {
    const { story, invoice, obligationId: invoiceId, books } = billed();
    story.does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);
    const obligationId = idIn(invoice('U-2', etb(130_000)), 'invoiceId');
    story.pay(supplierId, 127_000_00, { obligationId, foreignAmount: usd(1000) });
    expect([story.openOn(supplierId), books()]).toEqual([{}, [-127_000, -3_000, 0]]);
  });
});
