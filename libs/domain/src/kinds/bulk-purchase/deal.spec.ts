import { calculateDeal } from '.';
import { etb, kg, price, PurchaseStory } from '../../testing';

const tiers = [
  { from: '0', unitPrice: price('10') },
  { from: '100', unitPrice: price('6') },
];
const begin = (rules: object, terms: object, more = {}) =>
  new PurchaseStory({
    members: 2,
    wants: ['90', '90'],
    tiers,
    rules,
    terms: { minimumQuantity: kg(20), minimumMembers: 2, ...terms },
    ...more,
  });
const dealOf = ({ purchase }: PurchaseStory, salesTax: string | null = null) => calculateDeal(purchase, salesTax);

describe('The deal of a purchase', () => {
  it('has no price before the award is approved', () => {
    const { purchase } = begin({}, {}).award();
    expect(calculateDeal({ ...purchase, award: { ...purchase.award!, approvalsOutstanding: 1 } }, null)).toBeNull();
  });

  it.each([
    ['the tier of the minimum, not that of the pool', {}, {}, null, '10'],
    ['the fee', { purchaseFee: '0.05' }, {}, null, '10.5'],
    ['tax that can’t be reclaimed', {}, { taxRate: '0.23' }, null, '12.3'],
    ['the goods’ rate in a registered group', { salesTax: '0.19' }, { taxRate: '0.07' }, '0.19', '10.7'],
    ['the group’s rate if the terms have none', { salesTax: '0.19' }, {}, '0.19', '11.9'],
  ])('has %s', (_title, rules, terms, salesTax, amount) => {
    expect(dealOf(begin(rules, terms).award(), salesTax)?.price.amount).toBe(amount);
  });

  it('names the quantity of a shop price that has tiers', () => {
    const { purchase } = begin({}, {}).award();
    const withShop = (schedule: object[]) => {
      const baselines = [{ status: 'VERIFIED', basis: 'STANDALONE', schedule }];
      return calculateDeal({ ...purchase, baselines } as never, null);
    };
    expect(withShop(tiers)).toMatchObject({ alone: { amount: '10' }, aloneQuantity: kg(10) });
    expect(withShop(tiers.slice(0, 1))).not.toHaveProperty('aloneQuantity');
  });

  it('names a quantity if freight is shared equally', () => {
    const allocation = { ...begin({}, {}).award().purchase.terms.allocation, FREIGHT: 'EQUAL' };
    const story = begin({}, { allocation }, { charges: [{ kind: 'FREIGHT', amount: etb(40) }] });
    expect(dealOf(story.award())).toMatchObject({ price: { amount: '12' }, quantity: kg(10) });
  });
});
