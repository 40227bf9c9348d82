import * as fc from 'fast-check';
import { kg, memberId, PurchaseStory, type PurchaseSetting } from '../../testing';
import { orderPrices } from './rules/order-prices';
import { calculatePurchaseOutlook } from './rules/outlook';
import { quote } from './rules/quote';

const first = memberId(1);
const third = memberId(3);
const open = { banded: false };
const freight: PurchaseSetting = { charges: [{ kind: 'FREIGHT', amount: { minor: 600_00, currency: 'ETB' } }] };

describe('the price quote for a member', () => {
  it('is empty before there is an offer', () => {
    const story = new PurchaseStory().close();
    expect(quote(story.purchase, first, story.kg(100), open)).toBeUndefined();
  });

  it('includes every charge, and the goods at the price tier of all members’ combined quantity', () => {
    const story = new PurchaseStory(freight).award();
    expect(quote(story.purchase, first, story.kg(100), open)).toMatchObject({
      awarded: true,
      pool: story.kg(600),
      present: { unitPrice: story.price('91'), total: story.money(9_100_00) },
    });
  });

  it.each([true, false])('names the same highest price as the printed order list (banded: %s)', (banded) => {
    const { purchase } = new PurchaseStory(freight).award(['200', '200', '200']).wait(1);
    const { highest } = quote(purchase, first, kg(200), { banded })!;
    expect(highest.unitPrice.amount).toBe('97');
    expect(orderPrices(purchase)[0]!.unitPrice).toEqual(highest.unitPrice);
  });

  it('includes the association’s fee in the highest price', () => {
    const tiers = [{ from: '1', unitPrice: { amount: '95', currency: 'ETB' } }];
    const story = new PurchaseStory({ tiers, rules: { purchaseFee: '0.01', disclosure: 'OPEN' } });
    const { purchase } = story.award(['200', '200', '200']);
    const { highest, present } = quote(purchase, first, kg(200), open)!;
    expect([highest, orderPrices(purchase)[0]!.unitPrice]).toEqual([present, story.price('95.95')]);
  });

  it('says how much is missing to the next tier, and what that would save', () => {
    const story = new PurchaseStory(freight).award();
    expect(quote(story.purchase, first, story.kg(100), open)?.atNextTier).toEqual({
      from: story.kg(1_000),
      gap: story.kg(400),
      unitPrice: story.price('84.6'),
      total: story.money(8_460_00),
    });
  });

  it('has no next tier once the highest tier is reached', () => {
    const story = new PurchaseStory().award(['500', '500', '500']);
    expect(quote(story.purchase, first, story.kg(500), open)).not.toHaveProperty('atNextTier');
  });

  it('shows the lower total if one more unit reaches a cheaper tier', () => {
    const story = new PurchaseStory().award(['100', '200', '199']);
    const { present, oneUnitMore } = quote(story.purchase, third, story.kg(199), open)!;
    expect(present).toEqual({ unitPrice: story.price('95'), total: story.money(18_905_00) });
    expect(oneUnitMore).toEqual({ unitPrice: story.price('90'), total: story.money(18_000_00) });
  });

  it('counts the others’ commitments instead of their demands, once they have committed', () => {
    const story = new PurchaseStory().award();
    story.commitmentOf(third, '100');
    expect(quote(story.purchase, first, story.kg(100), open)).toMatchObject({
      pool: story.kg(400),
      present: { unitPrice: story.price('95') },
      threshold: { met: false, quantityGap: story.kg(200), membersGap: 1 },
    });
  });

  it('counts the requested quantity in place of the member’s existing commitment in the combined quantity', () => {
    const story = new PurchaseStory().commit();
    expect(quote(story.purchase, third, story.kg(700), open)?.pool).toEqual(story.kg(1000));
  });

  it('equals the estimated cost of the member’s commitment to the same quantity', () => {
    const story = new PurchaseStory({ ...freight, rules: { disclosure: 'OPEN' } }).commit();
    const expected = quote(story.purchase, third, story.kg(300), open)!.present.total;
    expect(story.purchase.commitments.get(third)!.estimatedCost).toEqual(expected);
  });

  it('takes the cheapest offer in force while none is awarded', () => {
    const story = new PurchaseStory().close().baseline();
    const offerId = story.offer();
    expect(quote(story.purchase, first, story.kg(100), open)).toMatchObject({ offerId, awarded: false });
  });

  it('assumes the purchase’s minimum quantity if quantities are confidential and no progress is published', () => {
    const story = new PurchaseStory(freight).award();
    const banded = (change: () => void) => {
      change();
      return quote(story.purchase, first, story.kg(100), { banded: true });
    };
    const before = banded(() => undefined)!;
    expect(before).toMatchObject({
      basis: 'THRESHOLD',
      pool: story.kg(300),
      present: { unitPrice: story.price('97') },
    });
    expect(banded(() => story.commitmentOf(third, '250'))!.present).toEqual(before.present);
  });

  it('does not reveal a change in another member’s confidential quantity', () => {
    const story = new PurchaseStory({ ...freight, members: 5 }).award().wait(1);
    story.world.tick(story.stream);
    const asked = (own: number) => {
      const { threshold: _, ...shown } = quote(story.purchase, first, story.kg(own), { banded: true })!;
      return shown;
    };
    const before = asked(100);
    story.commitmentOf(third, '250');
    expect(asked(100)).toEqual(before);
    const pools = [1, 50, 99, 100, 101, 250].map((own) => asked(own).pool);
    expect(new Set(pools.map(({ value }) => value)).size).toBe(1);
  });

  it('uses a cheaper tier only after the pool’s progress is published, a day later', () => {
    const story = new PurchaseStory({ members: 5 }).award();
    const shown = () => quote(story.purchase, first, story.kg(1), { banded: true })!;
    expect(shown()).toMatchObject({ basis: 'THRESHOLD', present: { unitPrice: story.price('95') } });
    story.wait(1).world.tick(story.stream);
    expect(shown()).toMatchObject({ basis: 'BAND', pool: story.kg(1200), present: { unitPrice: story.price('84') } });
  });

  it('is never below one minor unit of the currency', () => {
    const tiers = [{ from: '0', unitPrice: { amount: '0.3', currency: 'XOF' } }];
    const terms = { minimumQuantity: { value: '1', unit: 'kg' }, minimumMembers: 1 };
    const story = new PurchaseStory({ members: 1, currency: 'XOF', tiers, terms }).award(['1']);
    const { present } = quote(story.purchase, first, story.kg(1), open)!;
    expect(present).toEqual({ unitPrice: story.price('1'), total: story.money(1) });
    expect(story.commitmentOf(first, '1', present.unitPrice.amount).refusal).toBeUndefined();
    expect(calculatePurchaseOutlook(story.purchase).released.size).toBe(0);
  });

  it('names a unit price that is high enough as a commitment’s maximum price, whatever the rounding', async () => {
    const scenarios = fc.record({
      currency: fc.constantFrom('XOF', 'ETB', 'TND'),
      wants: fc.array(fc.integer({ min: 1, max: 5_000_000 }), { minLength: 2, maxLength: 5 }),
      price: fc.integer({ min: 1, max: 999_999 }),
      charges: fc.array(
        fc.record({ kind: fc.constantFrom('FREIGHT', 'FEE'), minor: fc.integer({ min: 1, max: 1e6 }) }),
        {
          maxLength: 3,
        },
      ),
    });
    await fc.assert(
      fc.property(scenarios, ({ currency, wants, price, charges }) => {
        const quantities = wants.map((grams) => String(grams / 1000));
        const minimum = { minimumQuantity: { value: '0.001', unit: 'kg' }, minimumMembers: 1 };
        const story = new PurchaseStory({
          members: wants.length,
          currency,
          terms: minimum,
          tiers: [{ from: '0', unitPrice: { amount: String(price / 1000), currency } }],
          charges: charges.map(({ kind, minor }) => ({ kind: kind as 'FEE', amount: { minor, currency } })),
        });
        story.award(quantities);
        const shown = story.members.map(
          (member, index) =>
            quote(story.purchase, member, story.kg(quantities[index]!), open)!.present.unitPrice.amount,
        );
        story.members.forEach((member, index) => story.commitmentOf(member, quantities[index]!, shown[index]));
        expect(calculatePurchaseOutlook(story.purchase).released.size).toBe(0);
      }),
      { numRuns: 60 },
    );
  });
});
