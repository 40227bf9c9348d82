import { sumBy } from 'es-toolkit';
import * as fc from 'fast-check';
import { money } from '@jointly/kernel';
import { calculateRecordShares } from '.';
import { etb, memberId, price, RecordStory } from '../../testing';

const { flour } = new RecordStory();
const sharesOf = (changes: object) => calculateRecordShares({ ...flour, ...changes }, 'ETB');
const inRows = (...rows: object[]) => rows.map((row, index) => ({ enterpriseId: memberId(index + 1), ...row }));
const savings = (changes: object) => sharesOf(changes).map(({ saved }) => saved && saved.minor / 100);

describe('The shares of a record', () => {
  it('take the costs of a sale off its proceeds', () => {
    expect(savings({ kind: 'SALE', priceAlone: price('0.5') })).toEqual([75, 50, 25]);
  });

  it('count no grant as a saving, and a contribution without a stand as a loss', () => {
    const rows = inRows({ quantity: '1' }, { quantity: '1' }, { quantity: '0', amount: etb(100) });
    const fair = { kind: 'CAMPAIGN', amount: etb(1500), costs: undefined, grant: etb(800), priceAlone: price('900') };
    expect(savings({ ...fair, rows })).toEqual([200, 200, -100]);
  });

  it('share the freight of mixed goods by value, and compare only rows with an amount alone', () => {
    const rows = inRows({ amount: etb(200), alone: etb(250) }, { amount: etb(100) });
    expect(savings({ amount: undefined, priceAlone: undefined, rows })).toEqual([30, undefined]);
  });

  it('add up to the invoice, whatever the order of the rows', async () => {
    const anyAmount = fc.nat(10_000_000).map((minor) => money(minor, 'ETB'));
    const anyRow = fc.integer({ min: 1, max: 40 }).map((quarters) => ({ quantity: String(quarters / 4) }));
    const anyRows = fc.array(anyRow, { minLength: 1 }).map((rows) => inRows(...rows));
    await fc.assert(
      fc.property(fc.record({ amount: anyAmount, costs: anyAmount, tax: anyAmount, rows: anyRows }), (figures) => {
        const shares = sharesOf(figures);
        expect(sumBy(shares, ({ amount }) => amount.minor)).toBe(figures.amount.minor + figures.costs.minor);
        expect(sumBy(shares, ({ tax }) => tax.minor)).toBe(figures.tax.minor);
        expect(sharesOf({ ...figures, rows: figures.rows.toReversed() })).toEqual(shares.toReversed());
      }),
      { seed: 1 },
    );
  });
});
