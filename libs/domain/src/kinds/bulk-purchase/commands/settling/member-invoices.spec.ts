import { daysAfter } from '@jointly/kernel';
import { associationStream } from '../../../../framework/streams';
import { findMemberInvoice } from '../../../../invoices/content';
import {
  memberId,
  morning,
  PurchaseStory,
  treasurer,
  World,
  paper,
  supplierId,
  testAssociation,
} from '../../../../testing';
import { RecordInvoice, VoidInvoice } from '..';

const billsOf = (story: PurchaseStory) =>
  story.events
    .flatMap((event) => findMemberInvoice(event) ?? [])
    .filter(({ enterpriseId }) => enterpriseId === memberId(1));

const goods = (minor: number) => [{ kind: 'GOODS' as const, minor }];

describe('A member’s invoice for a bulk purchase', () => {
  const delivered = (setting = {}, maxima?: string[]) =>
    new PurchaseStory({ wants: ['100', '200'], ...setting }).order(undefined, maxima).deliver('300');

  it('keeps its rate of tax in corrections and credit notes after the rule has changed', () => {
    const story = delivered();
    const corrects = story.invoice(goods(27_000_00));
    const stream = associationStream(testAssociation);
    const { rules } = story.world.state<{ rules: object }>(stream);
    story.world.tell(stream, { type: 'RulesChanged', data: { rules: { ...rules, salesTax: '0.19' } } });
    const lines = [{ kind: 'GOODS' as const, amount: story.money(24_000_00) }];
    story.does(RecordInvoice, { supplierId, number: 'B', lines, evidence: paper, corrects }, treasurer);
    expect(story.owes(memberId(1))).toBe(8_000_00);
    story.invoice(goods(3_000_00), 'C', { credits: story.purchase.invoices.findKey(({ voided }) => !voided)! });
    expect(story.owes(memberId(1))).toBe(7_000_00);
  });

  it('states goods, fee and tax, and the day of delivery', () => {
    const story = delivered({ rules: { salesTax: '0.15', purchaseFee: '0.02' } });
    const deliveredAt = story.world.now;
    story.wait(3).invoice(goods(28_500_00));
    expect(billsOf(story)).toMatchObject([
      {
        deliveredAt,
        lines: [
          { kind: 'GOODS', quantity: '100', unit: 'kg', unitPrice: '95', minor: 9_500_00, taxRate: '0.15' },
          { kind: 'FEE', minor: 285_00, taxRate: '0.15' },
        ],
        taxes: [{ rate: '0.15', net: 9_785_00, tax: 1_467_75 }],
        total: story.money(story.owes(memberId(1))),
      },
    ]);
  });

  it('shows what the association bears above the member’s maximum price', () => {
    const story = delivered({}, ['95', '1000']);
    story.invoice([...goods(28_500_00), { kind: 'FREIGHT', minor: 300_00 }]);
    expect(billsOf(story.bear())[0]!.lines.map(({ kind, minor }) => [kind, minor])).toEqual([
      ['GOODS', 9_500_00],
      ['FREIGHT', 100_00],
      ['RELIEF', -100_00],
    ]);
  });

  it('states the prepayment, also when it is issued again', () => {
    const prepayment = { share: '0.5', dueAt: daysAfter(morning, 65) };
    const story = new PurchaseStory({ wants: ['100', '200'], terms: { prepayment } }).commit();
    const prepaid = story.owes(memberId(1));
    for (const id of story.members.slice(0, 2)) story.pay(id, story.owes(id));
    const invoiceId = story.order().deliver('300').invoice(goods(27_000_00), 'A-1');
    story.invoice([{ kind: 'FREIGHT', minor: 300_00 }], 'F-1');
    story.does(VoidInvoice, { invoiceId, reason: 'The total was wrong.' }, treasurer);
    story.invoice(goods(28_500_00), 'A-2');
    expect(billsOf(story).map((bill) => bill.prepaid?.minor)).toEqual([prepaid, undefined, undefined, prepaid]);
    expect(story.owes(memberId(1))).toBe(9_600_00 - prepaid);
  });

  it('states the quantity once, and each credit note names the invoice that it corrects', () => {
    const story = delivered();
    const first = story.invoice(goods(27_000_00), 'A-1');
    const second = story.invoice(goods(1_500_00), 'A-2');
    story.invoice(goods(300_00), 'C-1', { credits: first });
    story.does(VoidInvoice, { invoiceId: second, reason: 'Sent twice.' }, treasurer);
    const bills = billsOf(story);
    expect(bills.map(({ total, lines, corrects }) => [total.minor, lines[0]!.quantity, corrects])).toEqual([
      [9_000_00, '100', undefined],
      [500_00, undefined, undefined],
      [-100_00, undefined, bills[0]!.billingId],
      [-500_00, undefined, bills[1]!.billingId],
    ]);
    expect(story.world.startOver()).toEqual([]);
  });

  it('is not issued afterwards for a purchase that an earlier version of the software billed without invoices', () => {
    const today = delivered();
    const invoiceId = today.invoice(goods(28_500_00));
    const world = new World(today.world.now);
    for (const { stream, type, data, metadata } of today.of(/^(?!invoiceNumbers-)/)) {
      const { memberInvoice: _, invoiced: __, ...released } = data;
      world.tell(stream, { type, data: released, actor: metadata.actor });
    }
    expect(world.startOver()).toEqual([]);
    const story = Object.assign(new PurchaseStory({}, world), { id: today.id });
    story.does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);
    expect([story.owes(memberId(1)), billsOf(story), story.of(/^invoiceNumbers-/)]).toEqual([0, [], []]);
  });
});
