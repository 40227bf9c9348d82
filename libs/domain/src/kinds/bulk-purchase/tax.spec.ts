import * as fc from 'fast-check';
import { sumBy } from 'es-toolkit';
import * as purchases from '.';
import { calculateBill } from '../../billing/member-bill';
import { findMemberInvoice, sumWithTax } from '../../invoices/content';
import { ChangeRules, ConfirmRules } from '../../parties/association/rule-changes';
import {
  etb,
  idIn,
  kg,
  memberId,
  paper,
  price,
  PurchaseStory,
  secondTreasurer,
  SugarStory,
  supplierId,
  treasurer,
} from '../../testing';

const ama = memberId(1);
const begin = (rules: object, terms: object, more = {}) =>
  new PurchaseStory({
    ...{ members: 2, wants: ['10', '10'], tiers: [{ from: '0', unitPrice: price('10') }], rules },
    ...{ terms: { minimumQuantity: kg(20), ...terms }, ...more },
  }).award();
const quoteOf = ({ purchase, members, wants }: PurchaseStory, index = 0) =>
  purchases.quote(purchase, members[index]!, kg(Number(wants[index])), { banded: false })!;
const orderAtQuotedMaximum = (story: PurchaseStory) =>
  story.order(
    story.wants,
    story.wants.map((_, index) => quoteOf(story, index).highest.unitPrice.amount),
  );
const goods = (taxRate?: string, amount = 200) => ({
  kind: 'GOODS' as const,
  amount: etb(amount),
  ...(taxRate && { taxRate }),
});
const freight = (taxRate: string, amount: number) => ({ ...goods(taxRate, amount), kind: 'FREIGHT' as const });
const invoice = (story: PurchaseStory, lines: Omit<purchases.InvoiceLine, 'lineId'>[]) =>
  idIn(
    story.does(purchases.RecordInvoice, { supplierId, number: 'A-1', lines, evidence: paper }, treasurer),
    'invoiceId',
  );
const billsIn = ({ world }: PurchaseStory) => world.log.flatMap((event) => findMemberInvoice(event) ?? []);
const billed = (story: PurchaseStory) => sumBy(story.members, (id) => story.owes(id)) / 100;

it('The quoted maximum includes tax that the association can’t reclaim, and the saving leaves it out', () => {
  const story = begin({}, { taxRate: '0.23' });
  expect(quoteOf(story)).toMatchObject({ highest: { total: etb(123) }, net: etb(100), tax: etb(23), saving: etb(900) });
  invoice(orderAtQuotedMaximum(story).deliver('20'), [goods('0.23')]);
  expect(story.owes(ama)).toBe(12_300);
  expect(billsIn(story)[0]!.lines).toMatchObject([
    { kind: 'GOODS', unitPrice: '10', minor: 10_000 },
    { kind: 'SUPPLIER_TAX', minor: 2300 },
  ]);
});

it.each([
  [{ salesTax: '0.19' }, '0.07', 214, 238],
  [{ purchaseFee: '0.05' }, '0.19', 248, 249.9],
  [{ purchaseFee: '0.05', salesTax: '0.19' }, '0.07', 225.9, 249.9],
])('With %j, goods of 200 at %s are billed at %d, or at %d if the terms state no rate', (rules, taxRate, ...totals) => {
  const stories = [{ taxRate }, {}].map((terms) => begin(rules, terms).order().deliver('20'));
  for (const story of stories) invoice(story, [goods(taxRate)]);
  expect(stories.map(billed)).toEqual(totals);
});

it.each([
  ['0', '0.23', { taxRate: '0.23' }],
  ['0.23', '0', { taxRate: '0.23' }],
  ['0', '0.23', {}],
  ['0.23', '0', {}],
])(
  'Members pay tax once if the association’s rate changes from %s to %s, with the terms %j',
  (salesTax, later, terms) => {
    const story = begin({ salesTax }, terms).order();
    invoice(story, [goods('0.23')]);
    const ruleChangeId = idIn(story.does(ChangeRules, { salesTax: later }), 'ruleChangeId');
    story.does(ConfirmRules, { ruleChangeId }, treasurer);
    expect(billed(story.deliver('20'))).toBe(246);
  },
);

describe('A registered association', () => {
  const delivered = (maxima?: string[]) =>
    begin({ salesTax: '0.19' }, { taxRate: '0.07' }).order(undefined, maxima).deliver('20');
  const approve = (story: PurchaseStory, invoiceId: string) =>
    story.does(purchases.ApproveInvoice, { invoiceId, reason: 'It is right.' }, secondTreasurer);

  it('charges the agreed rate on goods from a supplier that charges no tax', () => {
    const story = delivered();
    invoice(story, [goods()]);
    expect([billed(story), story.balance('tax')]).toEqual([214, -1400]);
  });

  it('bills a higher rate than agreed only after a second person has approved it', () => {
    const story = delivered();
    const invoiceId = invoice(story, [goods('0.19')]);
    expect(billed(story)).toBe(0);
    approve(story, invoiceId);
    expect(billed(story)).toBe(238);
  });

  it('can lower the rate of a known price, but can’t raise it once a member has ordered', () => {
    const story = new SugarStory({ rules: { salesTax: '0.19' } }).propose({ taxRate: '0.07' }).approve();
    story.commitmentOf(ama, '100', '8.8');
    const correct = (taxRate: string) => story.tries(purchases.BuyAtKnownPrice, story.statement({ taxRate }));
    expect([correct('0.19').refusal?.code, correct('0.05').refusal]).toEqual(['GOODS_ARE_FIXED', undefined]);
  });

  it('takes what exceeds a maximum off both rates', () => {
    const story = delivered(['10', '20']);
    approve(story, invoice(story, [goods('0.07'), freight('0.19', 50)]));
    expect(billsIn(story.bear())[0]!.taxes).toEqual([
      { rate: '0.07', net: 8000, tax: 560 },
      { rate: '0.19', net: 2000, tax: 380 },
    ]);
  });
});

it('Any bill is its own lines with fee and tax, fits the quoted maximum, and is taken back to the cent', async () => {
  const rate = fc.constantFrom('0', '0.055', '0.19');
  const cents = fc.integer({ min: 1, max: 9999 });
  const wants = fc.array(fc.integer({ min: 7, max: 40 }), { minLength: 3, maxLength: 3 });
  const trades = fc.record({
    purchaseFee: rate,
    salesTax: rate,
    taxRate: rate,
    freightTaxRate: rate,
    each: cents,
    carriage: cents,
    wants,
  });
  await fc.assert(
    fc.property(trades, ({ purchaseFee, salesTax, taxRate, freightTaxRate, each, carriage, wants }) => {
      const quantity = sumBy(wants, Number);
      const offer = {
        tiers: [{ from: '0', unitPrice: price(String(each / 100)) }],
        charges: [{ kind: 'FREIGHT', amount: etb(carriage / 100) }],
      };
      const story = begin(
        { purchaseFee, salesTax },
        { taxRate, freightTaxRate },
        { ...offer, members: 3, wants: wants.map(String) },
      );
      orderAtQuotedMaximum(story).deliver(String(quantity));
      const invoiceId = invoice(story, [
        goods(taxRate, (each * quantity) / 100),
        freight(freightTaxRate, carriage / 100),
      ]);
      expect(billsIn(story)).toHaveLength(3);
      for (const { lines, total } of billsIn(story)) {
        const costs = lines.filter(({ kind }) => kind === 'GOODS' || kind === 'FREIGHT');
        const taxed = costs.map((line) => ({ ...line, taxRate: line.kind === 'GOODS' ? taxRate : freightTaxRate }));
        expect(Math.abs(total.minor - calculateBill(taxed, { fee: purchaseFee, salesTax }).total)).toBeLessThan(3);
        expect(sumWithTax(lines)).toBe(total.minor);
      }
      expect([story.balance(/^action/), story.balance('loss')]).toEqual([0, 0]);
      story.does(purchases.VoidInvoice, { invoiceId, reason: 'It was wrong.' }, treasurer);
      expect([story.owes(ama), billed(story), story.balance('tax'), story.balance('reserve')]).toEqual([0, 0, 0, 0]);
    }),
    { seed: 1, numRuns: 25 },
  );
});
