import { later, days, type JsonObject } from '@jointly/kernel';
import { committee, idIn, paper, PurchaseStory, supplierId } from '../../testing';
import { AwardDirectly, ApproveAward, RecordOffer } from './commands';
import { compareOffers, type ComparedOffer } from './rules/compare-offers';

/** Members demand 600 kg, which cost 60,000 alone. */
const priced = (): PurchaseStory => new PurchaseStory().close().baseline();

function offered(story: PurchaseStory, price: string, freight: number, more: JsonObject = {}): string {
  const tiers = [{ from: '1', unitPrice: story.price(price) }];
  const charges = freight > 0 ? [{ kind: 'FREIGHT' as const, amount: story.money(freight) }] : [];
  const expiresAt = later(story.world.now, days(20));
  return idIn(story.does(RecordOffer, { supplierId, tiers, charges, expiresAt, evidence: paper, ...more }), 'offerId');
}

describe('The comparison of offers', () => {
  it('puts the offer with the lowest price last if its freight makes it the most expensive', () => {
    const story = priced();
    const far = offered(story, '80', 15_000_00);
    const near = offered(story, '90', 0);
    expect(compareOffers(story.purchase)).toEqual({
      quantity: story.kg(600),
      offers: [
        {
          offerId: near,
          total: story.money(54_000_00),
          unitPrice: story.price('90'),
          atHalf: story.price('90'),
          atDouble: story.price('90'),
          canBeOrdered: true,
        },
        {
          offerId: far,
          total: story.money(63_000_00),
          unitPrice: story.price('105'),
          atHalf: story.price('130'),
          atDouble: story.price('92.5'),
          canBeOrdered: true,
        },
      ],
      alone: story.money(60_000_00),
      aloneUnitPrice: story.price('100'),
    });
  });

  it('puts an offer last if its minimum order is above the quantity, whatever it costs', () => {
    const story = priced();
    const large = offered(story, '70', 0, { minimumOrder: story.kg(601) });
    const near = offered(story, '90', 0);
    const { offers } = compareOffers(story.purchase)!;
    expect(offers.map(({ offerId, canBeOrdered }) => [offerId, canBeOrdered])).toEqual([
      [near, true],
      [large, false],
    ]);
  });

  it('still lists the other offers after one was awarded', () => {
    const story = priced();
    const chosen = offered(story, '95', 0);
    const other = offered(story, '90', 0);
    story.does(AwardDirectly, { offerId: chosen, reason: 'It delivers earlier.' });
    story.does(ApproveAward, {}, committee);
    const { offers } = compareOffers(story.purchase)!;
    expect(offers.map(({ offerId }) => offerId)).toEqual([other, chosen]);
  });

  it('shows no price for half or double the quantity if that quantity can’t be ordered', () => {
    const story = priced();
    offered(story, '90', 0, { minimumOrder: story.kg(600) });
    const [{ atHalf, atDouble }] = compareOffers(story.purchase)!.offers as [ComparedOffer];
    expect([atHalf, atDouble]).toEqual([undefined, story.price('90')]);
  });

  it('compares an offer in another currency at its recorded rate', () => {
    const story = priced();
    const near = offered(story, '100', 0);
    const tiers = [{ from: '1', unitPrice: { amount: '1.5', currency: 'USD' } }];
    const charges = [{ kind: 'FREIGHT', amount: { minor: 10_00, currency: 'USD' } }];
    const far = offered(story, '1', 0, { tiers, charges, exchange: { rate: '57.25', source: 'National Bank' } });
    const { offers } = compareOffers(story.purchase)!;
    expect(offers.map(({ offerId, total }) => [offerId, total])).toEqual([
      [far, story.money((600 * 1.5 + 10) * 57_25)],
      [near, story.money(60_000_00)],
    ]);
    expect(() => offered(story, '1', 0, { tiers })).toThrow('WRONG_CURRENCY');
  });

  it('gives no cost of buying alone if a member has no baseline price', () => {
    const story = new PurchaseStory()
      .close()
      .baseline([{ from: '200', unitPrice: { amount: '100', currency: 'ETB' } }]);
    offered(story, '90', 0);
    expect(compareOffers(story.purchase)).not.toHaveProperty('alone');
  });

  it('is undefined while there is no demand', () => {
    expect(compareOffers(new PurchaseStory().invite().purchase)).toBeUndefined();
  });
});
