import { sumBy } from 'es-toolkit';
import { findMemberInvoice } from '../../invoices/content';
import {
  committee,
  ConsortiumStory,
  etb,
  exporter,
  idIn,
  memberId,
  rulesWith,
  SaleStory,
  treasurer,
} from '../../testing';
import { mostBilledAgain } from './bills';
import { ApproveSaleContract, CorrectSaleTerms, ShareSaleProceeds } from './commands';

/** Two members sell 60 and 40 kg at 2.60. */
function sell(taxRate?: string) {
  const story = new SaleStory({ terms: taxRate ? { taxRate } : {} }).contracts(60, 40);
  const lotId = story.sends(story.delivers(1, 60), story.delivers(2, 40));
  return { story, lotId, billId: idIn(story.judges(lotId, 100), 'chargeId') };
}

function correctRate(story: SaleStory, taxRate: string): void {
  story.grant(treasurer, 'AWARD_COMMITTEE');
  const { terms } = story.sale;
  const grades = terms.grades.map((name) => ({ name, formerName: name }));
  story.does(CorrectSaleTerms, { ...terms, grades, unitDecimals: 3, taxRate });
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
    correctRate(story, taxRate);
    expect([listTotals(story), story.owes(exporter), sumTaxOwed(story)]).toEqual([totals, 260_00 + tax, tax]);
  });

  it('is billed again for more lots than fit in one append', () => {
    const count = mostBilledAgain + 2;
    const story = new SaleStory({ terms: { taxRate: '0.1' } }).contracts(count * 10);
    for (let lot = 0; lot < count; lot++) story.judges(story.sends(story.delivers(1, 10)), 10);
    correctRate(story, '0.2');
    expect([sumTaxOwed(story), story.owes(exporter)]).toEqual([count * 5_20, count * 31_20]);
    expect(story.world.startOver()).toEqual([]);
  });

  it.each([
    ['0.2', 'IN'],
    ['0', 'OUT'],
  ] as const)(
    'settles the difference to the rate %s after the sharing, and members keep their parts',
    (rate, direction) => {
      const { story } = sell('0.1');
      story.buyerPays().ends().shares();
      correctRate(story, rate);
      story.shares();
      expect(story.owes(memberId(1))).toBe(-156_00);
      story.pay(exporter, 26_00, { direction });
      story.shares();
      expect([story.owes(exporter), story.owes(memberId(1)), story.sale.shared?.isFinal]).toEqual([0, -156_00, true]);
    },
  );

  it('leaves the tax owed if its bill is written off, until the result is corrected', () => {
    const { story, lotId, billId } = sell('0.1');
    story.buyerPays(143_00).ends().wait(200).writeOff(exporter, billId);
    story.shares();
    expect([sumTaxOwed(story), story.owes(memberId(1)), story.balance(/loss/)]).toEqual([26_00, -156_00, 143_00]);
    story.judges(lotId, 50);
    expect([sumTaxOwed(story), story.owes(exporter), story.balance(/loss/)]).toEqual([13_00, 0, 0]);
  });

  it('gets a credit note with tax if it pays in euros at a lower rate of exchange', () => {
    const story = new SaleStory({ terms: { taxRate: '0.1' } });
    const at = (rate: string) => ({ exchange: { rate, source: 'National Bank of Ethiopia' } });
    const prices = [{ grade: 'ordinary', unitPrice: { amount: '2', currency: 'EUR' } }];
    story.promises(1, 100);
    story.gate().offers('1', '1', { prices, ...at('60') });
    story.does(ApproveSaleContract, { contractId: idIn(story.proposes(), 'contractId') }, committee);
    const lotId = story.sends(story.delivers(1, 100));
    for (const rate of ['60', '50'])
      story.judges(lotId, 100, { deduction: { minor: 10_00, currency: 'EUR' }, ...at(rate) });
    expect([listTotals(story), story.owes(exporter), sumTaxOwed(story)]).toEqual([
      [12_540_00, -2_090_00],
      10_450_00,
      950_00,
    ]);
  });

  it('owes a consortium the tax of its sale, and gets a number of its book', () => {
    const { id: book, world } = new ConsortiumStory({ rules: rulesWith({ OFFICERS_UP_TO: '1000' }) }).seats();
    const story = new SaleStory({ book, terms: { taxRate: '0.1' } }, world).contracts(100);
    story.judges(story.sends(story.delivers(1, 100)), 100);
    const stream = expect.stringContaining(book);
    expect(world.log.filter(({ data }) => data['against'] === 'tax')).toMatchObject([
      { stream, data: { amount: etb(26) } },
    ]);
    expect(story.of(/^invoiceNumbers/)).toMatchObject([{ stream, data: { first: 1 } }]);
  });
});
