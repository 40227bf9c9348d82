import { sumBy } from 'es-toolkit';
import { findMemberInvoice } from '../../invoices/content';
import { etb, memberId, treasurer } from '../../testing/cast';
import { exporter, SaleStory } from '../../testing/sale-story';
import { CorrectSaleTerms, ShareSaleProceeds } from './commands';

/** Two members sell 60 and 40 kg at 2.60. */
function sell(taxRate?: string) {
  const story = new SaleStory({ terms: taxRate ? { taxRate } : {} }).contracts(60, 40);
  const lotId = story.sends(story.delivers(1, 60), story.delivers(2, 40));
  story.judges(lotId, 100);
  return { story, lotId };
}

const listDocuments = ({ world }: SaleStory) => world.log.flatMap((event) => findMemberInvoice(event) ?? []);
const listTotals = (story: SaleStory) => listDocuments(story).map(({ total }) => total.minor);
const listNumbers = ({ world }: SaleStory) =>
  world.log.filter(({ type }) => type === 'InvoicesNumbered').map(({ data }) => data['first']);

const sumTaxOwed = (story: SaleStory): number => 0 - story.balance('tax');

describe('The buyer of a sale', () => {
  it.each([
    ['0.1', [286_00], 26_00],
    ['0', [260_00], 0],
    [undefined, [], 0],
  ])('with the rate %s gets the invoices %j, and members share the price without tax', (rate, totals, tax) => {
    const { story } = sell(rate);
    expect([listTotals(story), story.owes(exporter), sumTaxOwed(story)]).toEqual([totals, 260_00 + tax, tax]);
    story.buyerPays().ends().shares();
    expect(story.sale.credits.get(memberId(1))?.share).toMatchObject({ due: etb(156), alone: etb(96) });
  });

  it('gets a numbered document for each changed result, and no cent of tax is left over', () => {
    const { story, lotId } = sell('0.075');
    for (const accepted of [100, 33.3, 33.35, 0, 0, 71.7, null]) {
      story.judges(lotId, accepted, accepted === 33.35 ? { deduction: etb(7) } : {});
      expect(sumBy(listDocuments(story), ({ total }) => total.minor)).toBe(story.owes(exporter));
    }
    expect([listNumbers(story), sumTaxOwed(story), story.owes(exporter)]).toEqual([[1, 2, 3, 4, 5, 6], 0, 0]);
    expect(listDocuments(story)[2]?.lines).toMatchObject([
      { kind: 'GOODS', quantity: '0.05', unitPrice: '2.6', minor: 13 },
      { kind: 'DEDUCTION', minor: -7_00 },
    ]);
  });

  it('pays the tax in proportion with a part payment, and that tax is not shared', () => {
    const { story, lotId } = sell('0.1');
    story.buyerPays(143_00);
    const share = (amount: number) =>
      story.tries(ShareSaleProceeds, { partPayments: [{ lotId, amount: etb(amount) }] }, treasurer).refusal?.code;
    expect([share(131), share(130)]).toEqual(['ABOVE_PAID_FOR_LOT', undefined]);
  });

  it.each([
    ['0.1', '0.2', [286_00, 26_00], 52_00],
    ['0.1', '0', [286_00, -26_00], 0],
    [undefined, '0.1', [286_00], 26_00],
  ])('is billed again once two people correct the rate from %s to %s', (wrongRate, taxRate, totals, tax) => {
    const { story } = sell(wrongRate);
    story.grant(treasurer, 'AWARD_COMMITTEE');
    const { terms } = story.sale;
    const grades = terms.grades.map((name) => ({ name, formerName: name }));
    story.does(CorrectSaleTerms, { ...terms, grades, unitDecimals: 3, taxRate });
    expect([listTotals(story), story.owes(exporter), sumTaxOwed(story)]).toEqual([totals, 260_00 + tax, tax]);
  });
});
