import * as fc from 'fast-check';
import { quantityToDecimal } from '@jointly/kernel';
import { estimateBill, sumQuantities } from './rules/pricing';
import { amountRoundedDown } from '../../framework/price';
import { delegateOf, PurchaseStory } from '../../testing';
import { ConfirmPurchase, WithdrawFromPurchase } from './commands';
import { orderPrices } from './rules/order-prices';
import { calculatePurchaseOutlook } from './rules/outlook';
import { awardedOffer, committedPool } from './rules/pool';

const purchases = fc.record({
  wants: fc.array(fc.integer({ min: 1, max: 400 }), { minLength: 1, maxLength: 7 }),
  maxima: fc.array(fc.integer({ min: 80, max: 110 }), { minLength: 7, maxLength: 7 }),
  freight: fc.integer({ min: 0, max: 1_000_00 }),
  fee: fc.integer({ min: 0, max: 100_00 }),
  withdrawn: fc.array(fc.boolean(), { minLength: 7, maxLength: 7 }),
});
type Scenario = typeof purchases extends fc.Arbitrary<infer T> ? T : never;

function committed({ wants, maxima, freight, fee, withdrawn }: Scenario): PurchaseStory {
  const charges = [
    { kind: 'FREIGHT' as const, minor: freight },
    { kind: 'FEE' as const, minor: fee },
  ].flatMap(({ kind, minor }) => (minor > 0 ? [{ kind, amount: { minor, currency: 'ETB' } }] : []));
  const story = new PurchaseStory({ members: wants.length, charges });
  story.commit(wants.map(String), maxima.map(String));
  for (const [index, enterpriseId] of story.members.entries())
    if (withdrawn[index]) story.does(WithdrawFromPurchase, { enterpriseId, reason: 'Less.' }, delegateOf(enterpriseId));
  return story;
}

it('a purchase can’t be confirmed if a withdrawal raises its price above the limit for direct awards', () => {
  const price = (amount: string) => ({ amount, currency: 'ETB' });
  const tiers = [
    { from: '1', unitPrice: price('100') },
    { from: '600', unitPrice: price('80') },
  ];
  const rules = { directAwardLimit: { minor: 50_000_00, currency: 'ETB' }, awardApprovals: 2 };
  const story = new PurchaseStory({ members: 4, tiers, rules }).commit(['300', '190', '110', '20']);
  expect(calculatePurchaseOutlook(story.purchase).failure).toBeUndefined();
  const enterpriseId = story.members[2]!;
  story.does(WithdrawFromPurchase, { enterpriseId, reason: 'Less.' }, delegateOf(enterpriseId));
  expect(story.tries(ConfirmPurchase, {}).refusal?.code).toBe('DIRECT_AWARD_LIMIT_EXCEEDED');
});

describe('orderPrices', () => {
  const charges = [{ kind: 'FREIGHT' as const, amount: { minor: 600_00, currency: 'ETB' } }];
  const held = ({ purchase }: PurchaseStory) => orderPrices(purchase).map(({ holdsBack }) => holdsBack);

  it('gives prices at which the purchase can go ahead with only the threshold quantity', () => {
    const story = new PurchaseStory({ charges }).award(['200', '200', '200']);
    const prices = orderPrices(story.purchase);
    expect(prices.map(({ unitPrice }) => unitPrice.amount)).toEqual(['97', '97', '97']);
    for (const { enterpriseId, unitPrice } of prices.slice(0, 2))
      story.commitmentOf(enterpriseId, '150', unitPrice.amount);
    expect(calculatePurchaseOutlook(story.purchase).failure).toBeUndefined();
    expect(held(story)).toEqual([false, false, false]);
  });

  it('flags the members whose maximum price is too low for an otherwise large enough order', () => {
    const story = new PurchaseStory({ charges }).award(['200', '200', '200']);
    story.commitmentOf(story.members[0]!, '150', '91');
    expect(held(story)).toEqual([false, false, false]);
    story.commitmentOf(story.members[1]!, '150', '97');
    expect(held(story)).toEqual([true, false, false]);
  });
});

describe('for any commitments and withdrawals, the calculated outlook of a purchase', () => {
  it('binds no member above its maximum price', async () => {
    await fc.assert(
      fc.property(purchases, (scenario) => {
        const { purchase } = committed(scenario);
        const { bound, pool } = calculatePurchaseOutlook(purchase);
        for (const { quantity, maximumLandedUnitPrice } of bound.values()) {
          const { landed } = estimateBill(awardedOffer(purchase)!, purchase, pool, quantityToDecimal(quantity));
          const most = amountRoundedDown(maximumLandedUnitPrice, quantity);
          expect(landed.lte(most)).toBe(true);
        }
      }),
      { numRuns: 100 },
    );
  });

  it('reaches the minimum quantity only with members who stay bound by their commitments', async () => {
    await fc.assert(
      fc.property(purchases, (scenario) => {
        const { purchase } = committed(scenario);
        const { bound, released, pool, failure } = calculatePurchaseOutlook(purchase);
        expect([...bound.keys(), ...released.keys()].sort()).toEqual([...purchase.commitments.keys()].sort());
        const enough = bound.size >= 2 && pool.quantity.gte(300);
        expect(failure).toBe(enough ? undefined : 'THRESHOLD_NOT_MET');
      }),
      { numRuns: 100 },
    );
  });

  it('uses a running total that equals the sum of the commitments', async () => {
    await fc.assert(
      fc.property(purchases, (scenario) => {
        const { purchase } = committed(scenario);
        const sum = sumQuantities([...purchase.commitments.values()].map(({ quantity }) => quantity));
        expect(committedPool(purchase).quantity.eq(sum)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });
});
