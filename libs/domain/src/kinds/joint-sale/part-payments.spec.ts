import { etb, exporter, idIn, memberId, SaleStory, treasurer } from '../../testing';
import { ShareSaleProceeds } from './commands';

/** Two members deliver 60 and 40 kg, for which the buyer is billed 260. It pays 255. */
function paidShort() {
  const story = new SaleStory().contracts(60, 40);
  const lotId = story.sends(story.delivers(1, 60), story.delivers(2, 40));
  const billId = idIn(story.judges(lotId, 100), 'chargeId');
  const paymentId = idIn(story.pay(exporter, 255_00, { direction: 'IN' }), 'itemId');
  story.ends();
  const propose = (amount: number) =>
    story.world.ask(ShareSaleProceeds, { saleId: story.id, partPayments: [{ lotId, amount: etb(amount) }] }, treasurer);
  const share = (amount: number) => story.world.approved(propose(amount));
  const balances = () => [1, 2].map((member) => story.owes(memberId(member)));
  return { story, billId, paymentId, propose, share, balances };
}

describe('A buyer’s part payment', () => {
  it('is shared by two people, and the rest follows when it arrives', () => {
    const { story, propose, balances } = paidShort();
    const proposal = propose(255);
    expect(balances()).toEqual([0, 0]);
    story.world.approved(proposal);
    expect([balances(), story.owes(exporter), story.phase]).toEqual([[-153_00, -102_00], 5_00, 'DELIVERED']);
    story.buyerPays().shares();
    expect([balances(), story.sale.shared?.isFinal]).toEqual([[-156_00, -104_00], true]);
  });

  it('is not shared twice, nor above what came', () => {
    const { propose, share } = paidShort();
    share(255);
    expect([255, 256].map((amount) => propose(amount).refusal?.code)).toEqual([
      'NOTHING_TO_SHARE',
      'ABOVE_PAID_FOR_LOT',
    ]);
  });

  it('is taken back from the members after it has bounced', () => {
    const { story, paymentId, share, balances } = paidShort();
    share(255);
    story.reverse(exporter, paymentId);
    share(0);
    expect(balances()).toEqual([0, 0]);
  });

  it('leaves members only the rest if it bounces after the rest was shared', () => {
    const { story, paymentId, share, balances } = paidShort();
    share(255);
    story.buyerPays().shares();
    story.reverse(exporter, paymentId);
    share(5);
    expect(balances()).toEqual([-3_00, -2_00]);
  });

  it('is not approved if it bounced while the sharing waited', () => {
    const { story, paymentId, propose, balances } = paidShort();
    const proposal = propose(255);
    story.reverse(exporter, paymentId);
    expect(() => story.world.approved(proposal)).toThrow();
    expect(balances()).toEqual([0, 0]);
  });

  it('completes the sale while the rest is written off, and members get nothing more if the rest arrives', () => {
    const { story, billId, balances } = paidShort();
    story.wait(60).reverse(exporter, idIn(story.writeOff(exporter, billId), 'itemId'));
    expect(story.phase).toBe('DELIVERED');
    story.writeOff(exporter, billId);
    story.shares();
    story.pay(exporter, 5_00, { direction: 'IN', obligationId: billId });
    expect([balances(), story.owes(exporter), story.shares().refusal?.code]).toEqual([
      [-156_00, -104_00],
      0,
      'NOTHING_TO_SHARE',
    ]);
  });
});
