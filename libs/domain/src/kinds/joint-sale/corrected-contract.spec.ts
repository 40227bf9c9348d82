import { listProposalChanges } from '../../catalogue/changes';
import { getOrThrow } from '../../framework/get-or-throw';
import { supplierStream } from '../../framework/streams';
import { findMemberInvoice } from '../../invoices/content';
import {
  committee,
  coordinator,
  etb,
  exporter,
  idIn,
  kg,
  memberId,
  paper,
  price,
  SaleStory,
  supplierRegistered,
  testAssociation,
  treasurer,
} from '../../testing';
import {
  ApproveSaleContract,
  CloseSaleDeliveries,
  RecordSaleLotResult,
  RecordSaleOffer,
  SendSaleLot,
} from './commands';
import { listSaleSteps } from './steps';

const first = memberId(1);

function corrects(story: SaleStory, unitPrice: string, more: object = {}) {
  const { buyerId, deliveryDueAt, expiresAt } = getOrThrow(story.sale.offers, exporter);
  const prices = [{ grade: 'ordinary', unitPrice: price(unitPrice) }];
  const offer = { buyerId, deliveryDueAt, expiresAt, prices, corrects: buyerId, evidence: paper };
  return story.does(RecordSaleOffer, { ...offer, ...more });
}

const approves = (story: SaleStory) =>
  story.does(ApproveSaleContract, { contractId: story.sale.proposed?.contractId ?? '' }, committee);

/** The buyer is billed 260 for 100 kg. */
function billed(story = new SaleStory(), result: object = {}): SaleStory {
  story.contracts(100).judges(story.sends(story.delivers(1, 100)), 100, result);
  return story;
}

const isResultDue = (story: SaleStory) => listSaleSteps(story.sale, story.world.now).includes('recordSaleLotResult');

describe('A corrected contract of a joint sale', () => {
  it.each([
    ['2.9', 280_00],
    ['2', 190_00],
  ])(
    'bills the buyer again for an accepted lot at the price %s once it is approved, and keeps the buyer’s deduction',
    (unitPrice, owed) => {
      const story = billed(new SaleStory(), { deduction: etb(10) });
      corrects(story, unitPrice);
      expect(story.owes(exporter)).toBe(250_00);
      approves(story);
      expect([story.owes(exporter), isResultDue(story)]).toEqual([owed, false]);
    },
  );

  it('is approved although the offer has expired since', () => {
    const story = billed().wait(15);
    corrects(story, '2.9');
    approves(story);
    expect(story.owes(exporter)).toBe(290_00);
  });

  it('shows its approver the new totals', () => {
    const story = billed(new SaleStory({ terms: { advance: '0.5' } }));
    corrects(story, '3');
    const proposal = story.world.log.filter(({ type }) => type === 'SaleContractProposed').at(-1);
    const changes = proposal && listProposalChanges(proposal, { state: story.sale, now: story.world.now });
    const shown = changes?.map(({ field, before, after }) => [field, before[0]?.value, after[0]?.value]);
    expect(shown).toContainEqual(['billedForLots', etb(260), etb(300)]);
    expect(shown).toContainEqual(['advances', etb(130), etb(150)]);
  });

  it('reopens a completed sale, so that the price difference is shared among the members', () => {
    const story = billed();
    story.buyerPays().ends().shares();
    corrects(story, '2.9');
    approves(story);
    expect(story.phase).toBe('DELIVERED');
    story.buyerPays().shares();
    expect(story.owes(first)).toBe(-290_00);
  });

  it('lets nothing be shared at the wrong price while a paid lot awaits its corrected bill', () => {
    const story = billed(new SaleStory(), { deduction: etb(100) })
      .buyerPays()
      .ends();
    // The deduction is above the lot's new worth, so the approval can't bill it again.
    corrects(story, '0.5');
    approves(story);
    expect([isResultDue(story), story.shares().refusal?.code]).toEqual([true, 'NOTHING_TO_SHARE']);
  });

  it('leaves deliveries closed that were closed before their last day', () => {
    const story = billed();
    story.does(CloseSaleDeliveries, {});
    corrects(story, '2.9');
    approves(story);
    story.buyerPays().shares();
    expect([story.phase, story.sale.shared?.isFinal]).toEqual(['PAID', true]);
  });

  it('reopens deliveries if the new price reaches another member’s minimum price', () => {
    const story = new SaleStory();
    story.promises(2, 50, { leastPrice: price('2.8') });
    billed(story).does(CloseSaleDeliveries, {});
    corrects(story, '2.9');
    approves(story);
    expect(story.phase).toBe('COLLECTING');
  });

  it('is compared with the traders’ prices from when the original contract was approved', () => {
    const story = billed().wait(2).gate('2.4');
    const { contracted } = story.sale.gatePricesThen;
    corrects(story, '2.9');
    expect(story.sale.gatePricesThen.proposed).toEqual(contracted);
    approves(story);
    expect(story.sale.gatePricesThen).toEqual({ contracted });
  });

  it('takes back the part of an advance that came from the wrong price, even if the terms let members keep advances', () => {
    const story = billed(new SaleStory({ terms: { advance: '0.5', overpaid: 'KEPT' } }));
    corrects(story, '0.26');
    approves(story);
    expect(story.owes(first)).toBe(-13_00);
    story.buyerPays().ends().shares();
    expect([story.owes(first), story.owes(exporter)]).toEqual([-26_00, 0]);
  });

  it('leaves a lot’s bill unchanged until its result is recorded again, if neither proposer nor approver may record it', () => {
    const story = new SaleStory().contracts(100);
    const lot = { reference: '17', deliveries: [{ deliveryId: story.delivers(1, 100) }] };
    const result = {
      lotId: idIn(story.does(SendSaleLot, lot, coordinator), 'lotId'),
      accepted: kg(100),
      evidence: paper,
    };
    story.does(RecordSaleLotResult, result, treasurer);
    corrects(story, '2.9');
    approves(story);
    expect([story.owes(exporter), isResultDue(story)]).toEqual([260_00, true]);
    story.does(RecordSaleLotResult, result, treasurer);
    expect([story.owes(exporter), isResultDue(story)]).toEqual([290_00, false]);
  });

  it('needs a lot’s result to be recorded again if the buyer’s deduction exceeds the lot’s corrected value', () => {
    const story = billed(new SaleStory(), { deduction: etb(100) });
    corrects(story, '0.26');
    approves(story);
    expect([story.owes(exporter), isResultDue(story)]).toEqual([160_00, true]);
  });

  it('moves the bill to the right buyer', () => {
    const story = billed();
    const buyerId = 'supplier_right';
    story.world.tell(supplierStream(testAssociation, buyerId), supplierRegistered(buyerId));
    corrects(story, '2.6', { buyerId });
    approves(story);
    expect([story.owes(exporter), story.owes(buyerId)]).toEqual([0, 260_00]);
  });

  it('gives the wrong buyer a credit note, and the right one an invoice with tax on the right price', () => {
    const story = billed(new SaleStory({ terms: { taxRate: '0.1' } }));
    const buyerId = 'supplier_right';
    story.world.tell(supplierStream(testAssociation, buyerId), supplierRegistered(buyerId));
    corrects(story, '3', { buyerId });
    expect(approves(story).events.flatMap((event) => findMemberInvoice(event) ?? [])).toMatchObject([
      { enterpriseId: exporter, total: etb(-286) },
      { enterpriseId: buyerId, total: etb(330) },
    ]);
    expect([story.owes(exporter), story.owes(buyerId), story.balance('tax')]).toEqual([0, 330_00, -30_00]);
  });

  it('does not change the bills for lots that were sold under an earlier contract with other prices', () => {
    const story = billed();
    story.offers('3');
    story.proposes();
    approves(story);
    corrects(story, '3.1');
    approves(story);
    expect([story.owes(exporter), isResultDue(story)]).toEqual([260_00, false]);
  });
});
