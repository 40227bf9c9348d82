import type { ActionRef } from '../events/fact';
import { actionKinds, actionKindTable, isIdOf, kindOfCategory, kindOfId, listKindsWhere } from './action-kinds';

describe('The kind of an id', () => {
  it.each(actionKinds)('An id with the prefix of %s is of that kind', (kind) => {
    expect(kindOfId(`${actionKindTable[kind].prefix}_1`)).toBe(kind);
  });

  it('Only the start of an id counts', () => {
    expect(kindOfId('sale_1_consortium_2')).toBe('jointSale');
    expect(kindOfId('recorded_sale_1')).toBe('recordedAction');
  });

  it.each(['roundInvoice_1', 'sales_1', 'sale', 'sales', '_sale_1', 'constructor_1', ''])('"%s" has no kind', (id) => {
    expect(kindOfId(id)).toBeUndefined();
  });

  it('An id is compared with several kinds at once, and a missing id is of none', () => {
    expect(isIdOf('round_1', 'bulkPurchase', 'orderRound')).toBe(true);
    expect(isIdOf('round_1', 'bulkPurchase', 'jointSale')).toBe(false);
    expect(isIdOf(null, ...actionKinds)).toBe(false);
    expect(isIdOf(undefined, ...actionKinds)).toBe(false);
  });
});

it('Only the streams of joint actions have a kind', () => {
  expect(['jointSale', 'funding', 'constructor'].map(kindOfCategory)).toEqual(['jointSale', undefined, undefined]);
});

describe('The compiler', () => {
  it('refuses a misspelt kind', () => {
    // @ts-expect-error -- the kind is called jointSale
    const isSale = ({ kind }: ActionRef) => kind === 'jointSales';
    expect(isSale({ kind: 'jointSale', id: 'sale_1' })).toBe(false);
    // @ts-expect-error -- this is the prefix, not the kind
    expect(isIdOf('sale_1', 'sale')).toBe(false);
  });

  it('refuses a list that leaves a kind undecided', () => {
    // @ts-expect-error -- the other kinds are missing
    expect(listKindsWhere({ jointSale: true, campaign: false })).toEqual(['jointSale']);
  });
});
