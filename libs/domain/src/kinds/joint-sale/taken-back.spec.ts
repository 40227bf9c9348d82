import { etb, exporter, idIn, kg, memberId, paper, SaleStory, supplierId, treasurer } from '../../testing';
import { CancelJointSale, MoveSalePromise, RecordSaleCost, RecordSaleLotResult, ShareSaleProceeds } from './commands';
import { KnownBuyerStory } from './known-buyer.fixture';

const listCredits = (story: SaleStory) => [1, 2, 3].map((member) => (0 - story.owes(memberId(member))) / 100);

/** Member 1 delivers 600 kg, and this member 400 kg or another weight. Of the bill of 2,340, the paid 2,000 are shared. */
function sharePart(member: number, weight: number, advance?: string) {
  const story = new SaleStory({ terms: { ...(advance && { advance }) } });
  story.promises(member, 400);
  story.contracts(600);
  const deliveryIds = [story.delivers(1, 600), story.delivers(member, weight)] as const;
  const lotId = story.sends(...deliveryIds);
  story.judges(lotId, 900);
  const paymentId = idIn(story.pay(exporter, 2000_00, { direction: 'IN' }), 'itemId');
  const sharing = { saleId: story.id, partPayments: [{ lotId, amount: etb(2000) }] };
  story.world.approved(story.world.ask(ShareSaleProceeds, sharing, treasurer));
  return { story, deliveryIds, lotId, paymentId };
}

describe.each([undefined, '0.5'])('With an advance of %s, sharing a part payment again', (advance) => {
  it.each([
    ['the wrong member', 3, 400],
    ['too high a weight', 2, 460],
    ['too low a weight', 2, 340],
  ])('takes back what was credited for %s', (_mistake, member, weight) => {
    const { story, deliveryIds } = sharePart(member, weight, advance);
    story.confirms(story.weighs(2, 400, { corrects: deliveryIds[1] }));
    story.shares();
    expect(listCredits(story)).toEqual([1200, 800, 0]);
    expect(story.shares().refusal?.code).toBe('NOTHING_TO_SHARE');
  });

  it('passes the proceeds of a moved promise on', () => {
    const { story } = sharePart(3, 400, advance);
    const move = { fromEnterpriseId: memberId(3), enterpriseId: memberId(2), evidence: paper };
    story.confirms(story.does(MoveSalePromise, move));
    story.shares();
    expect(listCredits(story)).toEqual([1200, 800, 0]);
  });
});

it('Members keep the proceeds of a lot whose payment was reversed, however often other lots are shared', () => {
  const story = new SaleStory().contracts(100, 100);
  story.judges(story.sends(story.delivers(1, 100)), 100);
  const paymentId = idIn(story.pay(exporter, 260_00, { direction: 'IN' }), 'itemId');
  story.shares();
  story.judges(story.sends(story.wait(1).delivers(2, 100)), 100);
  story.buyerPays().reverse(exporter, paymentId);
  story.shares();
  expect(story.shares().refusal?.code).toBe('NOTHING_TO_SHARE');
  expect(listCredits(story)).toEqual([260, 260, 0]);
});

it('Unpaid shares are taken back if a known buyer’s payment is reversed before the last lot', () => {
  const story = new KnownBuyerStory({ knownBuyer: { hasSeveralLots: true } }).contracted();
  story.sheet({ 1: 100, 2: 100 });
  story.accepts(200);
  const paymentId = idIn(story.pay(exporter, 520_00, { direction: 'IN' }), 'itemId');
  story.shares();
  story.pay(memberId(2), 60_00, { direction: 'OUT' });
  story.reverse(exporter, paymentId);
  expect(listCredits(story)).toEqual([0, 0, 0]);
  story.buyerPays().shares();
  expect(listCredits(story)).toEqual([260, 200, 0]);
});

it.each([true, false])('A known buyer’s higher bill takes no shares back (further lots: %s)', (hasSeveralLots) => {
  const story = new KnownBuyerStory({ knownBuyer: { hasSeveralLots } }).contracted();
  story.sheet({ 1: 100, 2: 100, 3: 0 });
  story.accepts(190);
  story.buyerPays().shares();
  const result = { lotId: story.sale.lots.keySeq().first()!, accepted: kg(200), evidence: paper };
  story.does(RecordSaleLotResult, result, treasurer);
  expect([story.owes(exporter), ...listCredits(story)]).toEqual([26_00, 247, 247, 0]);
});

it('A further lot of the same grade takes nothing back, although it changes the grade’s weights', () => {
  const story = new SaleStory({ terms: { rejectsBorneBy: 'GRADE' } }).contracts(100, 100);
  story.judges(story.sends(story.delivers(1, 100)), 100);
  story.buyerPays().shares();
  story.sends(story.wait(1).delivers(2, 100));
  story.shares();
  expect(listCredits(story)).toEqual([260, 0, 0]);
});

it('A corrected delivery takes nothing from a member that has no goods in its lot', () => {
  const story = new SaleStory().contracts(100, 100, 100);
  const firstLot = story.sends(story.delivers(1, 100));
  story.judges(firstLot, 90);
  story.buyerPays().shares();
  const corrects = story.wait(1).delivers(3, 100);
  story.judges(story.sends(story.delivers(2, 100), corrects), 200);
  story.buyerPays().judges(firstLot, 100);
  story.shares();
  story.confirms(story.weighs(3, 108, { corrects }));
  story.shares();
  expect(listCredits(story)).toEqual([234, 250, 270]);
});

describe('A cancelled sale leaves members nothing, and the association bears its costs once,', () => {
  function cancel(story: SaleStory): void {
    story.world.approved(story.tries(CancelJointSale, { reason: 'It never took place.' }));
    expect(story.phase).toBe('CANCELLED');
    expect(listCredits(story)).toEqual([0, 0, 0]);
  }

  const recordTransport = (story: SaleStory) =>
    story.does(RecordSaleCost, { what: 'Transport', amount: etb(30), borneBy: 'ALL', supplierId }, treasurer);

  it('if proceeds were shared before its deliveries were removed', () => {
    const { story, deliveryIds, lotId, paymentId } = sharePart(2, 400, '0.5');
    recordTransport(story);
    story.reverse(exporter, paymentId);
    story.judges(lotId, null);
    for (const [index, corrects] of deliveryIds.entries()) story.delivers(index + 1, 0, { corrects });
    cancel(story);
  });

  it.each(['BUYER', 'RESERVE', 'LENDER'] as const)('if members had kept advances from the %s', (advancesFrom) => {
    const story = new SaleStory({ terms: { advance: '0.5', overpaid: 'KEPT', advancesFrom } }).contracts(100);
    story.saves(100_00);
    const corrects = story.delivers(1, 100);
    const lotId = story.sends(corrects);
    story.judges(lotId, 0);
    story.ends().shares();
    const listBearers = () => [story.owes(exporter), story.balance('reserve'), story.balance('loss')];
    const borne = { BUYER: [130_00, -100_00, 0], RESERVE: [0, 0, 30_00], LENDER: [0, -100_00, 130_00] };
    expect(listBearers()).toEqual(borne[advancesFrom]);
    story.judges(lotId, null);
    story.delivers(1, 0, { corrects });
    cancel(story);
    expect(listBearers()).toEqual([0, -100_00, 0]);
  });

  it('if nobody delivered, and its costs were shared', () => {
    const story = new SaleStory().contracts(100, 100);
    recordTransport(story);
    story.ends().shares();
    expect(listCredits(story)).toEqual([-15, -15, 0]);
    cancel(story);
  });
});
