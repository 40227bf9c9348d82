import * as fc from 'fast-check';
import {
  committee,
  coordinator,
  delegateOf,
  etb,
  exporter,
  idIn,
  inspector,
  kg,
  memberId,
  SaleStory,
  supplierId,
  treasurer,
  verifier,
  type SaleSetting,
} from '../../testing';
import { ApproveSaleContract, RecordSaleCost, SendSaleLot, ShareSaleProceeds, VerifySaleGain } from './commands';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const clearing = /^action:jointSale:/;

/** 18,200 kg of 20,000 are handed over and advances are paid; the third member’s 3,000 the buyer rejects. */
function harvest(terms: SaleSetting['terms'] = {}, before: (story: SaleStory) => void = () => {}): SaleStory {
  const story = new SaleStory({ terms: { advance: '0.6', ...terms } }).contracts(10_000, 7_000, 3_000);
  before(story);
  const lots = [8_200, 7_000, 3_000].map((value, place) => story.sends(story.delivers(place + 1, value)));
  for (const member of story.members) story.pay(member, -story.owes(member), { direction: 'OUT' });
  story.judges(lots[0]!, 8_200);
  story.judges(lots[1]!, 7_000);
  story.judges(lots[2]!, 0);
  story.buyerPays().ends().shares();
  return story;
}

/** Of all members, by what was stated last of each. */
const gainOf = (story: SaleStory, stage: string): number => {
  const stated = story.facts('saving').filter((fact) => fact.stage === stage);
  const last = new Map(stated.map((fact) => [fact.enterprise, fact.jointCost.minor - fact.baselineCost.minor]));
  return [...last.values()].reduce((sum, gain) => sum + gain, 0);
};

describe('The proceeds of a sale', () => {
  it('are shared by deliveries, less advances: of 100 for two, one who had 30 gets 20 and the other 50', () => {
    const story = new SaleStory({ members: 2 });
    story.promises(1, 10);
    story.promises(2, 10);
    story.contracts();
    const advanceFor = { kind: 'jointSale', id: story.id } as const;
    story.pay(first, 30_00, { direction: 'OUT', advanceFor });
    const price = 2.6;
    const lotId = story.sends(story.delivers(1, 20), story.delivers(2, 20));
    story.judges(lotId, 40, { deduction: etb(40 * price - 100) });
    story.buyerPays().ends().shares();
    expect([first, second].map((id) => -story.owes(id))).toEqual([20_00, 50_00]);
    expect(story.balance(clearing)).toBe(0);
  });

  it('show a lower gain over selling alone than the contract promised if goods were rejected', () => {
    const story = harvest();
    expect([gainOf(story, 'CONTRACTED'), gainOf(story, 'REALISED')]).toEqual([20_000_00, 10_400_00]);
  });

  it('count as no gain while the buyer’s payment is reversed', () => {
    const story = harvest();
    story.does(VerifySaleGain, { shareId: story.sale.shared!.shareId! }, verifier);
    const payment = story.account(exporter).items.findKey(({ kind }) => kind === 'PAYMENT')!;
    story.reverse(exporter, payment);
    expect([gainOf(story, 'REALISED'), gainOf(story, 'VERIFIED')]).toEqual([0, 0]);
    story.buyerPays();
    expect([gainOf(story, 'REALISED'), gainOf(story, 'VERIFIED')]).toEqual([10_400_00, 10_400_00]);
  });

  it('count as a verified gain only once a reversed payment of the buyer is made again', () => {
    const story = harvest();
    story.reverse(
      exporter,
      story.account(exporter).items.findKey(({ kind }) => kind === 'PAYMENT')!,
    );
    story.does(VerifySaleGain, { shareId: story.sale.shared!.shareId! }, verifier);
    expect(gainOf(story, 'VERIFIED')).toBe(0);
    story.buyerPays();
    expect(gainOf(story, 'VERIFIED')).toBe(10_400_00);
  });

  it('leave a member with a rejected lot owing its advance, if the terms say so', () => {
    const story = harvest();
    expect([story.owes(third), story.owes(exporter)]).toEqual([4_680_00, 0]);
    expect(story.account(third).items.last()!.dues).toHaveLength(1);
    expect(story.balance(clearing)).toBe(0);
  });

  it('let a member with a rejected lot keep its advance if the terms say so, at the cost of the buyer or the reserve', () => {
    const kept = { overpaid: 'KEPT' } as const;
    const byBuyer = harvest(kept);
    expect([byBuyer.owes(third), byBuyer.owes(exporter)]).toEqual([0, 4_680_00]);
    const byReserve = harvest({ ...kept, advancesFrom: 'RESERVE' }, (story) => story.saves(4_000_00));
    expect([byReserve.balance('reserve'), byReserve.balance('loss')]).toEqual([0, 680_00]);
    expect(harvest({ ...kept, advancesFrom: 'LENDER' }).balance('loss')).toBe(4_680_00);
    for (const story of [byBuyer, byReserve]) expect(story.balance(clearing)).toBe(0);
  });

  it('share a rejection among all who delivered that grade, if the terms say so', () => {
    const story = harvest({ rejectsBorneBy: 'GRADE' });
    const { proceeds } = story.sale.credits.get(third)!.share!;
    expect(proceeds.minor).toBe(Math.round((39_520_00 * 3_000) / 18_200));
  });

  it('are shared by the first or the second weight, as the terms say', () => {
    const parts = (['FIRST', 'SECOND'] as const).map((countedWeight) => {
      const story = new SaleStory({ terms: { countedWeight } }).contracts(100, 100);
      const dried = { deliveryId: story.delivers(1, 100), quantity: kg(80) };
      story.judges(story.sends(dried, story.delivers(2, 100)), 180);
      story.buyerPays().ends().shares();
      return -story.owes(first);
    });
    expect(parts).toEqual([234_00, 208_00]);
  });

  it('can’t depend on a second weight from a person who acts for a selling member', () => {
    const story = new SaleStory({ terms: { countedWeight: 'SECOND' } }).contracts(100, 100);
    const own = story.delivers(1, 100);
    const other = story.delivers(2, 100);
    story.grant(delegateOf(first), 'INSPECTOR');
    const sends = (more: object) => {
      const deliveries = [{ deliveryId: own, ...more }, { deliveryId: other }];
      return story.tries(SendSaleLot, { reference: 'Waybill 9', deliveries }, delegateOf(first)).refusal?.code;
    };
    expect([sends({ quantity: kg(9_900) }), sends({})]).toEqual(['OWN_MATTER', undefined]);
  });

  it('are shared among the members payment by payment if the buyer pays in parts', () => {
    const story = new SaleStory({ terms: { advance: '0.5' } }).contracts(100, 100);
    const lots = [1, 2].map((member) => story.sends(story.delivers(member, 100)));
    for (const lotId of lots) story.judges(lotId, 100);
    expect(story.shares().refusal?.code).toBe('NOTHING_TO_SHARE');
    story.buyerPays(260_00).shares();
    expect([first, second].map((id) => -story.owes(id))).toEqual([260_00, 130_00]);
    expect(story.ends().phase).toBe('DELIVERED');
    story.buyerPays().shares();
    expect([first, second].map((id) => -story.owes(id))).toEqual([260_00, 260_00]);
    expect(story.shares().refusal?.code).toBe('NOTHING_TO_SHARE');
  });

  it('can be paid from the buyer’s advance, whose excess can be refunded only after the sharing', () => {
    const story = new SaleStory().contracts(100, 100);
    story.pay(exporter, 600_00, { direction: 'IN', advanceFor: { kind: 'jointSale', id: story.id } });
    const lotId = story.sends(story.delivers(1, 100), story.delivers(2, 100));
    story.judges(lotId, 200);
    expect([story.ends().phase, story.owes(exporter)]).toEqual(['PAID', -80_00]);
    expect(story.enter(exporter, 80_00).refusal?.code).toBe('ABOVE_CREDIT');
    story.shares();
    expect(story.enter(exporter, 80_00).refusal).toBeUndefined();
  });

  it('are reduced by costs in proportion to kilograms delivered, and by a penalty in proportion to kilograms missing', () => {
    const story = new SaleStory().contracts(100, 100, 100);
    const cost = (amount: number, more: object = {}) =>
      story.does(
        RecordSaleCost,
        { what: 'Transport', amount: etb(amount), borneBy: 'ALL' as const, ...more },
        treasurer,
      );
    const costId = cost(90, { supplierId }).events[0]!.data['costId'] as string;
    cost(50, { costId, supplierId });
    cost(10, { what: 'Fee' });
    cost(30, { what: 'Short delivery', borneBy: 'SHORT', supplierId });
    const lot = story.sends(story.delivers(1, 100), story.delivers(2, 50), story.delivers(3, 50));
    story.judges(lot, 200);
    story.ends().buyerPays().shares();
    const shares = [first, second, third].map((id) => story.sale.credits.get(id)!.share!.costs.minor);
    expect(shares).toEqual([30_00, 30_00, 30_00]);
    expect([story.balance('reserve'), story.balance(clearing)]).toEqual([-10_00, 0]);
  });

  it('need a second person if costs together exceed what one person may record', () => {
    const story = new SaleStory().contracts(1_000);
    story.judges(story.sends(story.delivers(1, 1_000)), 1_000);
    const costs = (amount: number) =>
      story.does(RecordSaleCost, { what: 'Advice', amount: etb(amount), borneBy: 'ALL' }, treasurer);
    costs(600);
    costs(401);
    story.buyerPays().ends();
    expect(story.shares().refusal?.code).toBe('SAME_PERSON');
    expect(story.tries(ShareSaleProceeds, {}, coordinator).refusal).toBeUndefined();
    expect(story.owes(first)).toBe(-1_599_00);
  });

  it('are shared again if the buyer corrects the accepted quantity, which reopens a closed sale', () => {
    const story = new SaleStory().contracts(100);
    const lotId = story.sends(story.delivers(1, 100));
    story.judges(lotId, 100);
    story.buyerPays().ends().shares();
    expect(story.phase).toBe('PAID');
    story.pay(first, 260_00, { direction: 'OUT' });
    expect(story.phase).toBe('CLOSED');
    story.judges(lotId, 90);
    story.shares();
    expect([story.owes(first), story.owes(exporter), story.phase]).toEqual([26_00, -26_00, 'PAID']);
  });

  it('are shared to the last cent, for any deliveries, rejections and costs', async () => {
    const amounts = fc.array(fc.integer({ min: 1, max: 999 }), { minLength: 1, maxLength: 4 });
    const sale = fc.record({ amounts, took: fc.nat(100), cost: fc.nat(50), grade: fc.boolean(), kept: fc.boolean() });
    await fc.assert(
      fc.property(sale, ({ amounts, took, cost, grade, kept }) => {
        const terms = { rejectsBorneBy: grade ? 'GRADE' : 'DELIVERERS', overpaid: kept ? 'KEPT' : 'OWED' } as const;
        const story = new SaleStory({ members: 4, terms: { advance: '0.7', ...terms } }).contracts(...amounts);
        const spent = { what: 'Sacks', amount: etb(cost / 100), borneBy: 'ALL' as const, supplierId };
        story.tries(RecordSaleCost, spent, treasurer);
        const lots = amounts.map((value, place) => story.sends(story.delivers(place + 1, value)));
        for (const [place, lotId] of lots.entries())
          story.judges(lotId, Math.floor((amounts[place]! * (place % 2 ? took : 100)) / 100));
        story.buyerPays().ends().shares();
        expect(story.balance(clearing)).toBe(0);
      }),
      { numRuns: 20 },
    );
  });
});

describe('The members’ gain from a joint sale', () => {
  it('is verified only once, by a verifier', () => {
    const story = harvest();
    const shareId = story.sale.shared!.shareId!;
    const verifies = (actor = verifier) => story.tries(VerifySaleGain, { shareId }, actor).refusal?.code;
    expect([verifies(inspector), verifies(), verifies()]).toEqual(['NOT_PERMITTED', undefined, 'ALREADY_DECIDED']);
    expect(gainOf(story, 'VERIFIED')).toBe(10_400_00);
  });

  it('is calculated again once the traders’ price of the day of delivery is known', () => {
    const story = new SaleStory().contracts(100);
    const day = story.world.now;
    story.judges(story.sends(story.delivers(1, 100)), 100);
    story.buyerPays().ends().shares();
    story.gate('2', '2', day).shares();
    expect(gainOf(story, 'REALISED')).toBe(60_00);
    expect(story.shares().refusal?.code).toBe('NOTHING_TO_SHARE');
  });

  it('ends the sale once it is verified, so that an unused advance to the carrier is no longer reserved for it', () => {
    const story = harvest();
    story.pay(supplierId, 50_00, { advanceFor: { kind: 'jointSale', id: story.id } });
    story.does(VerifySaleGain, { shareId: story.sale.shared!.shareId! }, verifier);
    expect(story.account(supplierId).items.some(({ bound }) => bound === true)).toBe(false);
  });

  it('is the buyer’s price less the traders’ price and the sale’s costs: 900 kg × (1,200 − 950 − 100) = 135,000', () => {
    const story = new SaleStory({ members: 2 });
    story.promises(1, 600);
    story.promises(2, 300);
    story.gate('950', '950').offers('1200', '1200');
    const contractId = idIn(story.proposes(), 'contractId');
    const costs = (birr: number) =>
      story.does(RecordSaleCost, { what: 'Transport', amount: etb(birr), borneBy: 'ALL', supplierId }, treasurer);
    costs(50_000);
    expect(gainOf(story, 'ESTIMATED')).toBe(175_000_00);
    story.does(ApproveSaleContract, { contractId }, committee);
    costs(40_000);
    expect(gainOf(story, 'CONTRACTED')).toBe(135_000_00);
  });

  it('is estimated from the traders’ price when a contract is proposed', () => {
    const story = new SaleStory();
    story.promises(1, 100);
    story.gate().offers();
    story.proposes();
    expect(gainOf(story, 'ESTIMATED')).toBe(100_00);
  });
});

describe('A member’s promise', () => {
  it('counts as kept by the quantity delivered in time, whatever the grade', () => {
    const story = new SaleStory().contracts(1_000, 1_000);
    story.delivers(1, 400);
    story.delivers(1, 300, { grade: 'fermented' });
    story.ends();
    const seen = () =>
      new Map(story.facts('obligationDischarged').map(({ enterprise, outcome }) => [enterprise, outcome]));
    expect([...seen()]).toEqual([
      [first, '0.7'],
      [second, '0'],
    ]);
    const inTime = story.sale.openedAt;
    story.wait(1).delivers(2, 500, { weighedAt: inTime });
    story.delivers(2, 500);
    expect(seen().get(second)).toBe('0.5');
    story.delivers(3, 100, { weighedAt: inTime });
    expect(seen().get(third)).toBe('1');
    expect(story.facts('obligationDue').findLast(({ enterprise }) => enterprise === third)!.value).toEqual(etb(0));
  });

  it('links the member, in the members’ network, with those who sold together with it', () => {
    const story = harvest();
    expect(story.facts('tie').map(({ parties }) => parties)).toEqual([[first, second, third]]);
  });
});
