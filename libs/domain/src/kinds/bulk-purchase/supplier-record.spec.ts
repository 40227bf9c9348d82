import { days, later } from '@jointly/kernel';
import { committee, idIn, paper, PurchaseStory, supplierId } from '../../testing';
import { AwardDirectly, ApproveAward, RecordOffer } from './commands';
import { supplierRecord } from './rules/supplier-record';
import type { Purchase } from './state/purchase';

/** An order of 600 kg at 90 each, promised within 10 days. */
function ordered(after: number, accepted = '600', price = 90): Purchase {
  const story = new PurchaseStory().close().baseline();
  const offer = { tiers: [{ from: '1', unitPrice: story.price('90') }], charges: [], deliveryDays: 10 };
  const offered = { supplierId, ...offer, expiresAt: later(story.world.now, days(20)), evidence: paper };
  story.does(AwardDirectly, { offerId: idIn(story.does(RecordOffer, offered), 'offerId') });
  story.does(ApproveAward, {}, committee);
  story.order().wait(after).deliver('600', accepted);
  story.invoice([{ kind: 'GOODS', minor: Number(accepted) * price * 100 }]);
  return story.purchase;
}

describe('A supplier’s record', () => {
  it('says what share of its orders came on time, was accepted and kept its price', () => {
    const orders = [ordered(10), ordered(11), ordered(5, '300'), ordered(5, '600', 95)];
    expect(supplierRecord(orders, 3)).toEqual({ orders: 4, onTime: '0.75', accepted: '0.88', priceHeld: '0.75' });
  });

  it('counts order rounds like purchases', () => {
    const rounds = [
      { of: 'delivered', isKept: false },
      { of: 'pricesHeld', isKept: true },
      { of: 'delivered', isKept: null },
    ];
    expect(supplierRecord([ordered(10)], 2, rounds)).toEqual({ orders: 3, onTime: '0.5', priceHeld: '1' });
  });

  it('omits each figure that has too few observations', () => {
    const usual = new PurchaseStory().charge().purchase;
    expect(supplierRecord([usual, ordered(10), usual], 3)).toEqual({ orders: 3, accepted: '1', priceHeld: '1' });
    expect(supplierRecord([], 1)).toEqual({ orders: 0 });
  });
});
