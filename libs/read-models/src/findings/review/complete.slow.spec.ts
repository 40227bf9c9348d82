import { compact, sumBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import {
  article,
  AssetStory,
  bills,
  Bookkeepers,
  delegateOf,
  etb,
  idIn,
  memberId,
  paper,
  PurchaseStory,
  RecordStory,
  RoundStory,
  secondTreasurer,
  Story,
  supplierId,
  treasurer,
} from '@jointly/domain/testing';
import { instant, money, systemActor } from '@jointly/kernel';
import { lookAt } from '../../testing/look-at';
import { newPaper, newSupplier, wait } from '../findings.fixture';
import { splitIntoParts } from './complete';
import { fullReview, reverseOwn, spend } from './review.fixture';

const member = memberId(1);
const party = { kind: 'MEMBER', id: member } as const;
const yearEndsAt = instant('2026-12-31T21:00:00Z');

/** Each line as its routine or group, its amount and figures in birr, and its marks. The sum agrees with the cash book. */
async function linesOf(...asked: Parameters<typeof fullReview>) {
  const { lines, books } = await fullReview(...asked);
  expect(sumBy(lines, ({ moneyOut }) => moneyOut)).toBe(sumBy(books, ({ moneyOut }) => moneyOut));
  return lines.map(({ group, routine, amount, moneyOut, givenUp, marks }) => {
    const figures = [moneyOut && `out ${moneyOut / 100}`, givenUp && `given up ${givenUp / 100}`];
    return compact([routine ?? group, amount && amount.minor / 100, ...figures, ...marks]).join(' ');
  });
}

function transfer(story: Story, birr: number, from: string, to: string, more: object = {}): string {
  const moved = { amount: etb(birr), from: from as 'BANK', to: to as 'BANK', reason: 'As agreed.', ...more };
  return idIn(story.confirm(story.does(domain.EnterTransfer, moved, treasurer)), 'itemId');
}

function closeYear(story: Story, birr: number): void {
  story.world.now = instant('2027-01-10T08:00:00Z');
  const closing = story.does(domain.CloseYear, { yearEndsAt, cashCounted: etb(birr) }, treasurer);
  story.does(domain.ConfirmYearChange, { yearChangeId: idIn(closing, 'yearChangeId') }, secondTreasurer);
}

describe('In the audit review, money that goes out', () => {
  it('is flagged if it is a transfer to the equity account, or a transfer without evidence', async () => {
    const story = new Story().saves(5_000_00);
    transfer(story, 900, 'LOAN', 'BANK');
    transfer(story, 700, 'BANK', 'EQUITY', { evidence: newPaper() });
    transfer(story, 300, 'BANK', 'LOAN', { evidence: newPaper() });
    transfer(story, 200, 'BANK', 'TAX');
    transfer(story, 100, 'BANK', 'CASH');
    expect(await linesOf(story)).toEqual([
      'TRANSFER_OUT 700 out 700 NO_RECEIVER',
      'TRANSFER_OUT 300 out 300',
      'TRANSFER_OUT 200 out 200 NO_PAPER',
      'MOVED 100',
    ]);
  });

  it('has no mark if it refunds a payer, whose credit stays listed as far as it was refunded', async () => {
    const paidBy = [{ enterpriseId: member, amount: etb(510) }];
    const story = new RecordStory().saves(1_000_00).records({ settlement: 'BILLED', paidBy });
    story.pay(member, 100_00, { direction: 'OUT' });
    expect(await linesOf(story)).toEqual(['CREDIT 510 given up 510', 'PAY_OUT 100 out 100']);
    story.does(domain.WithdrawRecordedAction, { reason: 'Wrong.' });
    story.approves();
    expect(await linesOf(story)).toEqual(expect.arrayContaining(['CREDIT 510 given up 100', 'PAY_OUT 100 out 100']));
  });

  it('counts as routine if it pays an approved bill, until the bill is voided', async () => {
    const story = new PurchaseStory().charge();
    story.pay(supplierId, 400_00, { reference: 'TX-1' });
    story.pay(supplierId, 500_00, { reference: 'TX-2' });
    const parts = splitIntoParts((await fullReview(story)).lines);
    expect(parts).toMatchObject([{ routine: 'APPROVED_BILL', lines: [{ moneyOut: 400_00 }, { moneyOut: 500_00 }] }]);
    const bill = [...story.account(supplierId).items.values()].find(({ kind }) => kind === 'OBLIGATION');
    const voiding = { party: { kind: 'SUPPLIER', id: supplierId }, itemId: 'void', undoes: bill?.itemId };
    story.world.ask(domain.PostObligation, { ...voiding, action: bill?.action } as never, systemActor);
    expect(await linesOf(story)).toEqual(['BILL_PAYMENT 400 out 400 NO_BILL', 'BILL_PAYMENT 500 out 500 NO_BILL']);
  });

  it('is flagged as having no bill if it is an advance that no invoice covers yet', async () => {
    const story = new PurchaseStory().order();
    const advanceFor = { kind: 'bulkPurchase', id: story.id } as const;
    const stranger = newSupplier(story);
    story.pay(supplierId, 80_00, { advanceFor });
    const advanceId = idIn(story.pay(stranger, 811_00, { advanceFor }), 'itemId');
    const periodEndsAt = wait(story, 1);
    story.deliver('600');
    const lines = [{ kind: 'GOODS' as const, amount: etb(5_000) }];
    story.does(domain.RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper }, treasurer);
    const marked = ['ADVANCE 80 out 80 NO_BILL', 'ADVANCE 811 out 811 NO_BILL'];
    expect(await linesOf(story, { periodEndsAt })).toEqual(marked);
    story.writeOff(stranger, advanceId);
    expect(await linesOf(story)).toEqual(expect.arrayContaining([marked[1], 'WRITE_OFF 811 given up 811']));
  });

  it('is flagged as having no bill if it refunds a payment that is reversed later', async () => {
    const story = new Story();
    const receiptId = idIn(story.pay(member, 600_00), 'itemId');
    story.pay(member, 500_00, { direction: 'OUT' });
    expect(await linesOf(story)).toEqual(['PAY_OUT 500 out 500']);
    story.reverse(member, receiptId);
    expect(await linesOf(story)).toEqual(['PAY_OUT 500 out 500 NO_BILL', 'RECEIPT_REVERSED 600']);
  });

  it('is flagged as having no bill for the amount by which a refund exceeds the member’s credit', async () => {
    const story = new Story();
    story.pay(member, 400_00);
    const receiptId = idIn(story.pay(member, 200_00), 'itemId');
    story.pay(member, 500_00, { direction: 'OUT' });
    story.reverse(member, receiptId);
    const details = (await fullReview(story)).lines.flatMap(({ markDetails }) => markDetails);
    expect(details).toEqual([{ mark: 'NO_BILL', amount: etb(500), difference: etb(100) }]);
  });

  it('is flagged as having no bill if it names no recipient', async () => {
    const story = new Story();
    story.pay(member, 250_00, { party: { kind: 'BOOK', id: 'association' }, direction: 'OUT' } as never);
    expect(await linesOf(story)).toEqual(['PAY_OUT 250 out 250 NO_BILL']);
  });

  it('is left out of the year’s outgoing money if it is reversed before the year is closed', async () => {
    const story = new Story();
    reverseOwn(story, spend(story, 90));
    const keptId = spend(story, 70);
    closeYear(story, 0);
    reverseOwn(story, keptId);
    const lines = await linesOf(story, { periodEndsAt: yearEndsAt });
    expect(lines).toEqual(['EXPENSE 90', 'REVERSAL 90', 'EXPENSE 70 out 70']);
  });

  it('is added to the total of an already closed year only when that year is reopened', async () => {
    const story = new Story();
    closeYear(story, 0);
    spend(story, 40, { paidAt: instant('2026-12-20T08:00:00Z'), evidence: newPaper() });
    expect(await linesOf(story, { periodEndsAt: yearEndsAt })).toEqual(['EXPENSE 40']);
    const reopening = story.does(domain.ReopenYear, { yearEndsAt, reason: 'A late bill.' }, treasurer);
    story.does(domain.ConfirmYearChange, { yearChangeId: idIn(reopening, 'yearChangeId') }, secondTreasurer);
    expect(await linesOf(story, { periodEndsAt: yearEndsAt })).toEqual(['EXPENSE 40 out 40']);
  });

  it('is listed only with its largest postings if there are too many, and the review says that it is incomplete', async () => {
    const story = new Story();
    for (const birr of [20, 30, 10]) transfer(story, birr, 'BANK', 'TAX');
    const { lines, isComplete } = await fullReview(story, {}, 2);
    expect([lines.map(({ moneyOut }) => moneyOut), isComplete]).toEqual([[20_00, 30_00], false]);
  });
});

it.each([
  [2, false],
  [3, true],
])(
  'The check for payments credited to the wrong member, limited to %i of three payments, says whether it covered all',
  async (most, areAllNamesChecked) => {
    const story = new Story();
    for (const birr of [20, 30, 10]) story.pay(member, 100 * birr, { reference: `TX-${birr}` });
    const period = { periodStartsAt: null, periodEndsAt: null };
    const found = await lookAt(story, ({ accounts }) =>
      accounts.misdirectedPayments(period, async (payments) => new Map(payments.map(({ id }) => [id, member])), most),
    );
    expect(found).toMatchObject({ misdirected: { length: most }, areAllNamesChecked });
  },
);

it('The limit on the postings of officers’ firms counts only those of the period', async () => {
  const story = new Story();
  const pay = (...amounts: number[]) => amounts.map((minor) => story.pay(member, minor, { reference: `TX-${minor}` }));
  pay(1, 2, 3);
  wait(story, 400);
  const periodStartsAt = story.world.now;
  pay(4);
  wait(story, 400);
  const { now } = story.world;
  pay(5, 6, 7);
  const request = { now, firmIds: [member], isOfFirm: () => true, mostPostings: 3 };
  const [ofYear, ofAllTime] = await lookAt(story, async ({ findings }) => [
    await findings.postingNotes({ ...request, period: { periodStartsAt, periodEndsAt: now } }),
    await findings.postingNotes({ ...request, period: { periodStartsAt: null, periodEndsAt: null } }),
  ]);
  expect(ofYear).toMatchObject({ notes: [{ gain: { minor: 4 } }], isComplete: true });
  expect(ofAllTime).toMatchObject({ isComplete: false });
});

describe('In the audit review, value that is given up without a payment', () => {
  it('is listed for a waived small difference, withheld tax and a lowered bill', async () => {
    const story = new PurchaseStory({ rules: { smallDifferenceLimit: etb(1) } });
    bills(story, member, 100_00, 10, 'first');
    story.pay(member, 99_50);
    bills(story, member, 800_00, 10, 'second');
    story.pay(member, 20_00, { through: 'TAX' });
    const action = { kind: 'orderRound', id: 'round_second' } as const;
    const reduction = { party, itemId: 'less', action, amount: etb(-700), undoes: 'second' };
    story.world.ask(domain.PostObligation, reduction, systemActor);
    expect(await linesOf(story)).toEqual([
      'SMALL_DIFFERENCE 0.5 given up 0.5',
      'SET_OFF 20 given up 20',
      'BILL_REDUCED 700 given up 700',
    ]);
  });

  it('is listed for a loss from exchange rates', async () => {
    const usd = money(1_000_00, 'USD');
    const tiers = [{ from: '0', unitPrice: { amount: '2', currency: 'USD' } }];
    const offer = { deliveryDays: 5, exchange: { rate: '130', source: 'National Bank' } };
    const story = new PurchaseStory({ wants: ['100', '150', '250'], tiers, offer }).order().deliver('500');
    const invoice = { supplierId, number: 'U-1', lines: [{ kind: 'GOODS' as const, amount: usd }], evidence: paper };
    const obligationId = idIn(story.does(domain.RecordInvoice, invoice, treasurer), 'invoiceId');
    story.pay(supplierId, 133_000_00, { obligationId, foreignAmount: usd });
    expect(await linesOf(story)).toEqual(['APPROVED_BILL 133000 out 133000', 'EXCHANGE_LOSS 3000 given up 3000']);
  });

  it('is listed for goods of an order round whose cost the association bears', async () => {
    const story = new RoundStory()
      .agreed([article('SOAP', '100')])
      .opened()
      .closedWith({ SOAP: 3 })
      .ordered()
      .received()
      .handedOut(member, { SOAP: 2 })
      .billed();
    expect(await linesOf(story)).toEqual(['BORNE 100 given up 100']);
  });

  it('is listed for a machine that is disposed of', async () => {
    const story = new AssetStory();
    story.does(domain.RetireAsset, { reason: 'Sold.' });
    const { lines } = await fullReview(story);
    expect(sumBy(lines, ({ group, givenUp }) => (group === 'WRITE_DOWN' ? givenUp : 0))).toBe(600_000_00);
  });

  it('is listed for a supplier’s bill that settles a claim on that supplier', async () => {
    const story = new Story();
    const item = {
      party: { kind: 'SUPPLIER', id: supplierId },
      action: { kind: 'orderRound', id: 'round_1' },
    } as const;
    story.world.ask(domain.PostObligation, { ...item, itemId: 'claim', amount: etb(300) }, systemActor);
    story.world.ask(domain.PostObligation, { ...item, itemId: 'bill', amount: etb(-500) }, systemActor);
    expect(await linesOf(story)).toEqual(['SET_OFF 500 given up 300']);
  });

  it('is listed for a debt entered with the opening balances, and for opening cash that is reversed', async () => {
    const story = new Story();
    const keepers = new Bookkeepers(story);
    const list = keepers.proposeOpening({ kind: 'CASH', amount: etb(50) }, { kind: 'PAYABLE', party, amount: etb(20) });
    keepers.approve(list);
    expect(await linesOf(story)).toEqual(['OPENING 20']);
    keepers.approve(keepers.proposeReversal(list));
    expect(await linesOf(story)).toContain('OPENING 50');
  });
});

describe('In the audit review, an event that posts nothing to the books', () => {
  it.each([
    [300, ['CASH_COUNT 200 CASH_SHORT']],
    [500, []],
  ])(
    'is listed if it is a year-end cash count that differs from the 500 in the books: %d counted',
    async (counted, lines) => {
      const story = new Story();
      transfer(story, 500, 'RESERVE', 'CASH');
      closeYear(story, counted);
      expect(await linesOf(story, { periodEndsAt: yearEndsAt })).toEqual(lines);
      expect(await linesOf(story, { periodStartsAt: yearEndsAt })).toEqual([]);
    },
  );

  it('is listed if it dismisses a member’s report of a payment, with a warning if the report had a receipt', async () => {
    const story = new Story();
    bills(story, member, 100_00, 10, 'bill');
    for (const more of [{}, { evidence: newPaper() }]) {
      const notice = { amount: etb(100), paidAt: story.world.now, through: 'CASH', ...more } as const;
      story.does(domain.ReportPayment, { party, itemId: 'bill', ...notice }, delegateOf(member));
      story.does(domain.DismissPaymentNotice, { party, itemId: 'bill', reason: 'Not found.' }, treasurer);
    }
    expect(await linesOf(story)).toEqual(['DISMISSED_NOTICE 100', 'DISMISSED_NOTICE 100 RECEIPT_DISMISSED']);
  });
});
