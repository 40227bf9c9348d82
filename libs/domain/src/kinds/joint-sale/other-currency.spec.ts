import * as fc from 'fast-check';
import { amountAt } from '../../framework/price';
import { committee, etb, exporter, idIn, kg, memberId, SaleStory } from '../../testing';
import { ApproveSaleContract } from './commands';

const euros = (ordinary: string) => [{ grade: 'ordinary', unitPrice: { amount: ordinary, currency: 'EUR' } }];
const at = (rate: string) => ({ exchange: { rate, source: 'National Bank of Ethiopia' } });

/** Two members sell to a buyer who pays in euros: 300 kg and 700 kg at 2.405, of which 1,000 kg are handed over. */
function sold(rate = '62.5', price = '2.405'): { readonly story: SaleStory; readonly lotId: string } {
  const story = new SaleStory({ members: 2 });
  story.promises(1, 300);
  story.promises(2, 700);
  story.gate().offers('1', '1', { prices: euros(price), ...at(rate) });
  story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
  return { story, lotId: story.sends(story.delivers(1, 300), story.delivers(2, 700)) };
}

describe('A buyer who pays in another currency', () => {
  it('needs a stated rate', () => {
    const story = new SaleStory();
    expect(story.offers('1', '1', { prices: euros('2.405') }).refusal).toMatchObject({
      code: 'WRONG_CURRENCY',
      field: 'prices.0.unitPrice',
    });
    expect(story.offers('1', '1', { prices: euros('2.405'), ...at('62.5') }).refusal).toBeUndefined();
    const mixed = [...euros('2.405'), { grade: 'fermented', unitPrice: { amount: '150', currency: 'ETB' } }];
    expect(story.offers('1', '1', { prices: mixed, ...at('62.5') }).refusal?.field).toBe('prices.1.unitPrice');
  });

  it('owes its bill less deductions in euros, converted at the stated rate', () => {
    const { story, lotId } = sold();
    expect(story.judges(lotId, 1_000, { deduction: etb(5) }).refusal?.code).toBe('WRONG_CURRENCY');
    story.judges(lotId, 1_000, { deduction: { minor: 5_00, currency: 'EUR' } });
    expect(story.owes(exporter)).toBe(2_400_00 * 62.5);
  });

  it('owes the bill at the rate of its payment once that rate is recorded, and the rate can be corrected back', () => {
    const { story, lotId } = sold();
    story.judges(lotId, 1_000);
    story.buyerPays(2_405_00 * 60);
    expect(story.owes(exporter)).toBe(2_405_00 * 2.5);
    story.judges(lotId, 1_000, at('60'));
    expect([story.owes(exporter), story.ends().phase]).toEqual([0, 'PAID']);
    story.shares();
    expect([1, 2].map((member) => -story.owes(memberId(member)))).toEqual([43_290_00, 101_010_00]);
    story.judges(lotId, 1_000);
    expect(story.owes(exporter)).toBe(2_405_00 * 2.5);
  });

  it('binds only members whose minimum price, in the association’s currency, is met at the stated rate', () => {
    const story = new SaleStory();
    story.promises(1, 100, { leastPrice: { amount: '151', currency: 'ETB' } });
    story.promises(2, 100, { leastPrice: { amount: '150', currency: 'ETB' } });
    story.gate().offers('1', '1', { prices: euros('2.4'), ...at('62.5') });
    const [proposed] = story.proposes().events;
    expect(proposed?.data).toMatchObject({ estimatedValue: etb(15_000), ...at('62.5') });
  });

  it('has its payment shared out to the last cent, at any rate', async () => {
    const figure = (max: number) => fc.integer({ min: 10_000, max }).map((value) => String(value / 1_000_000));
    await fc.assert(
      fc.property(figure(900_000_000), figure(9_000_000), figure(900_000_000), (rate, price, paid) => {
        const { story, lotId } = sold(rate, price);
        story.judges(lotId, 999, at(paid));
        const bill = amountAt({ amount: price, currency: 'EUR' }, kg(999));
        expect(Math.abs(story.owes(exporter) - bill.minor * Number(paid))).toBeLessThanOrEqual(0.501);
        const came = story.owes(exporter);
        if (came > 0) story.buyerPays();
        story.ends().shares();
        expect([1, 2].reduce((sum, member) => sum - story.owes(memberId(member)), 0)).toBe(came);
        expect(story.balance(/^action:jointSale:/)).toBe(0);
      }),
      { seed: 35, numRuns: 20 },
    );
  });
});
