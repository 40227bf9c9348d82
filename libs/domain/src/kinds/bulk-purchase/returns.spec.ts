import { findMemberInvoice } from '../../invoices/content';
import { etb, idIn, inspector, memberId, paper, price, PurchaseStory, supplierId, treasurer } from '../../testing';
import type { PurchaseSetting } from '../../testing/purchase-story';
import {
  DeclareDeliveryComplete,
  InspectDelivery,
  RecordDelivery,
  RecordHandOut,
  RecordInvoice,
  VoidInvoice,
} from './commands';
import { uninvoicedLines } from './rules/contract';

const ana = memberId(1);
const ben = memberId(2);

/** Two members order 60 and 40 kg at 8.00. */
class Sugar extends PurchaseStory {
  credits = '';

  constructor(setting: PurchaseSetting = {}, maxima?: string[]) {
    const terms = { minimumQuantity: { value: '1', unit: 'kg' } };
    super({ wants: ['60', '40'], tiers: [{ from: '1', unitPrice: price('8') }], terms, ...setting });
    this.order(undefined, maxima);
  }

  arrives(total: number, free = 0, correction = {}): this {
    const delivery = this.does(RecordDelivery, {
      quantity: this.kg(total),
      freeQuantity: this.kg(free),
      ...correction,
    });
    this.does(
      InspectDelivery,
      { deliveryId: idIn(delivery, 'deliveryId'), accepted: this.kg(total), rejected: this.kg(0) },
      inspector,
    );
    return this;
  }

  billed(amount = 800): this {
    this.credits = this.invoice([{ kind: 'GOODS', minor: amount * 100 }]);
    return this;
  }

  returns(goods: [typeof ana | null, number][], amount: number, correction = {}) {
    const returned = goods.map(([enterpriseId, value]) => ({
      ...(enterpriseId && { enterpriseId }),
      quantity: this.kg(value),
    }));
    const note = {
      supplierId,
      credits: this.credits,
      number: `C-${this.events.length}`,
      evidence: paper,
      ...correction,
    };
    return this.tries(RecordInvoice, { ...note, returned, lines: [{ kind: 'GOODS', amount: etb(amount) }] }, treasurer);
  }

  /** What each member owes, and the quantity that its invoices state. */
  get bills(): string {
    return [ana, ben]
      .map((id) => `${this.owes(id) / 100} for ${this.purchase.memberCosts.get(id)?.invoicedQuantity}`)
      .join(', ');
  }
}

describe('Goods of a purchase that go back', () => {
  it.each([80, 60, 95])('give the whole credit of %d to the member that returned them', (credit) => {
    const story = new Sugar().arrives(100).billed();
    story.returns([[ana, 10]], credit);
    expect(story.bills).toBe(`${480 - credit} for 50, 320 for 40`);
    expect(story.purchase.memberCosts.get(ben)?.billings).toHaveLength(1);
    expect(uninvoicedLines(story.purchase)).toEqual([]);
  });

  it('take fee and tax back, and leave the freight where it was', () => {
    const story = new Sugar({ rules: { purchaseFee: '0.05', salesTax: '0.1' } }).arrives(100).billed();
    story.invoice([{ kind: 'FREIGHT', minor: 100_00 }], 'F-1');
    story.returns([[ana, 10]], 80);
    // The fee of 45.00 was shared equally. Of her 20.00 on the goods, she gets a sixth back.
    expect(story.bills).toBe('527.09 for 50, 420.75 for 40');
  });

  it('can be corrected to another member, and withdrawn', () => {
    const story = new Sugar({}, ['8', '8']).arrives(100).billed();
    const corrects = idIn(story.returns([[ana, 10]], 80), 'invoiceId');
    story.returns([[ben, 5]], 40, { corrects });
    expect(story.bills).toBe('480 for 60, 280 for 35');
    const invoiceId = story.purchase.invoices.findKey((note) => note.corrects === corrects)!;
    story.does(VoidInvoice, { invoiceId, reason: 'Wrong purchase.' }, treasurer);
    expect(story.bills).toBe('480 for 60, 320 for 40');
  });

  it('never exceed what a member got or was billed', () => {
    const story = new Sugar().arrives(100).billed();
    story.returns(
      [
        [ana, 50],
        [ben, 10],
      ],
      480,
    );
    expect(story.bills).toBe('80 for 10, 240 for 30');
    const answers = [
      story.returns(
        [
          [ana, 6],
          [ana, 5],
        ],
        8,
      ),
      story.returns([[null, 1]], 8),
      story.returns([[ana, 1]], 81),
      story.tries(RecordHandOut, { members: [{ enterpriseId: ana, quantity: story.kg(49) }] }, inspector),
    ];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([
      'RETURN_ABOVE_TAKEN',
      'RETURN_ABOVE_TAKEN',
      'CREDIT_ABOVE_BILL',
      'GOODS_WENT_BACK',
    ]);
  });

  it('are credited after all is paid and the purchase is closed', () => {
    const story = new Sugar().arrives(100).billed();
    for (const id of [ana, ben, supplierId]) story.pay(id, Math.abs(story.owes(id)));
    expect(story.purchase.status).toBe('CLOSED');
    story.returns([[ana, 10]], 80);
    expect([story.bills, story.owes(supplierId)]).toEqual(['-80 for 50, 0 for 40', 80_00]);
  });

  it('get no part of a later discount', () => {
    const story = new Sugar().arrives(100).billed();
    story.returns([[ana, 10]], 80);
    story.invoice([{ kind: 'GOODS', minor: 90_00 }], 'D-1', { credits: story.credits });
    expect(story.bills).toBe('350 for 50, 280 for 40');
  });

  it('relieve the association if nobody took them', () => {
    const story = new Sugar().arrives(104).billed(832);
    story.returns([[null, 4]], 32);
    expect([story.bills, story.purchase.borne]).toEqual(['480 for 60, 320 for 40', 0]);
  });

  it.each([
    [10, 80],
    [10, 60],
    [60, 480],
  ])('are credited at once at the maximum price with freight: %d kg for %d', (kilos, credit) => {
    const story = new Sugar({}, ['8.4', '8.4']).arrives(100).billed();
    story.invoice([{ kind: 'FREIGHT', minor: 40_00 }], 'F-1');
    story.returns([[ana, kilos]], credit);
    expect([story.bills, story.purchase.borne]).toEqual([`${504 - credit} for ${60 - kilos}, 336 for 40`, 0]);
  });

  it('keep the rest at the maximum price if the association bore an excess', () => {
    const story = new Sugar({}, ['8', '8']).arrives(100).billed();
    story.invoice([{ kind: 'FREIGHT', minor: 100_00 }], 'F-1');
    story.bear().returns([[ana, 10]], 90);
    expect([story.bills, story.purchase.borne]).toEqual(['400 for 50, 320 for 40', 90_00]);
  });
});

describe('Free goods in a purchase', () => {
  it('change no amount, even if they don’t divide evenly', () => {
    expect(new Sugar().arrives(110, 10).billed().bills).toBe('480 for 66, 320 for 44');
    expect(new Sugar({ item: { unitDecimals: 0 } }).arrives(101, 1).billed().bills).toBe('480 for 61, 320 for 40');
  });

  it('can go back with those that were paid for', () => {
    const story = new Sugar({}, ['8', '8']).arrives(110, 10).billed();
    story.returns([[ana, 11]], 80);
    expect(story.bills).toBe('400 for 55, 320 for 44');
    const lines = story.events.map(findMemberInvoice).flatMap((bill) => (bill?.enterpriseId === ana ? bill.lines : []));
    expect(lines).toMatchObject([
      { quantity: '66', freeQuantity: '6', unitPrice: '8' },
      { quantity: '-11', returnedQuantity: '11' },
    ]);
    expect(lines[1]).not.toHaveProperty('unitPrice');
    story.returns([[ana, 55]], 400);
    expect(story.bills).toBe('0 for 0, 320 for 44');
  });

  it('can come after the bills, and be corrected', () => {
    const story = new Sugar().arrives(100).billed().arrives(10, 10);
    expect(story.bills).toBe('480 for 66, 320 for 44');
    const corrects = story.purchase.deliveries.findKey(({ quantity }) => quantity.value === '10');
    expect(story.arrives(5, 5, { corrects }).bills).toBe('480 for 63, 320 for 42');
  });
});

it.each([
  ['10', 80, 1, '10'],
  ['10', 80, 3, '10'],
  ['10', 88, 11, '11'],
])('If 8 members order %s each, and %d arrive of which %d are free, each gets %s', (order, arrived, free, quantity) => {
  const story = new Sugar({ members: 8, wants: Array<string>(8).fill(order), item: { unitDecimals: 0 } });
  story.arrives(arrived, free).tries(DeclareDeliveryComplete, {});
  const { memberCosts, borne } = story.billed((arrived - free) * 8).purchase;
  expect(story.members.map((id) => memberCosts.get(id)?.invoicedQuantity)).toEqual(Array(8).fill(quantity));
  expect(borne).toBe(0);
});

it('Free goods that release 0.6 recorded are still shared by the paid goods, also after a correction', () => {
  const story = new Sugar({ wants: ['9', '1'], item: { unitDecimals: 0 } });
  const { purchaseId } = story.purchase;
  const deliveryId = 'delivery_former';
  const data = { purchaseId, deliveryId, supplierId, quantity: story.kg(10), freeQuantity: story.kg(6) };
  story.world.tell(story.stream, { type: 'DeliveryRecorded', data });
  story.does(InspectDelivery, { deliveryId, accepted: story.kg(10), rejected: story.kg(0) }, inspector);
  story.does(DeclareDeliveryComplete, {});
  expect(story.purchase.accepted?.get(ana)).toEqual(story.kg(10));
  story.arrives(11, 7, { corrects: deliveryId }).tries(DeclareDeliveryComplete, {});
  expect(story.purchase.accepted?.get(ana)).toEqual(story.kg(11));
});
