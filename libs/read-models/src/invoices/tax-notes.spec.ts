import { CorrectSaleTerms, ReplaceMemberInvoice, SetSellerDetails } from '@jointly/domain';
import { exporter, PurchaseStory, SaleStory, treasurer } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

type Tax = { readonly taxRate?: string; readonly taxNote?: string };

const listInvoices = async (story: SaleStory | PurchaseStory) =>
  (await lookAt(story, ({ memberInvoices }) => memberInvoices.list({ first: 9 }))).entries.toReversed();

const listNotes = async (story: SaleStory | PurchaseStory) => (await listInvoices(story)).map(({ taxNote }) => taxNote);

function sell(terms: Tax) {
  const story = new SaleStory({ terms }).contracts(100);
  story.grant(treasurer, 'AWARD_COMMITTEE');
  story.does(SetSellerDetails, { taxNote: 'Small business' }, treasurer);
  const lotId = story.sends(story.delivers(1, 100));
  story.judges(lotId, 100);
  return { story, lotId };
}

function correct(story: SaleStory, tax: Tax): void {
  const { terms } = story.sale;
  const grades = terms.grades.map((name) => ({ name, formerName: name }));
  story.does(CorrectSaleTerms, { ...terms, grades, unitDecimals: 3, ...tax });
}

it.each<[Tax, Tax, unknown[]]>([
  [{ taxRate: '0' }, {}, ['Small business', 'Small business']],
  [{ taxRate: '0', taxNote: 'Export' }, { taxNote: 'Reverse charge' }, ['Export', 'Export']],
  [{ taxRate: '0.1' }, { taxRate: '0', taxNote: 'Export' }, [undefined, 'Export', 'Export']],
  [{ taxRate: '0', taxNote: 'Export' }, { taxRate: '0.1' }, ['Export', undefined, undefined]],
])('A sale with %j that is corrected to %j and then partly credited prints %j', async (terms, corrected, notes) => {
  const { story, lotId } = sell(terms);
  correct(story, corrected);
  story.judges(lotId, 90);
  expect(await listNotes(story)).toEqual(notes);
});

it('A replaced invoice keeps its note, and the new one and its credit note state the corrected note', async () => {
  const { story, lotId } = sell({ taxRate: '0', taxNote: 'Export' });
  correct(story, { taxNote: 'Reverse charge' });
  const [invoice] = await listInvoices(story);
  const action = { kind: 'jointSale', id: story.id } as const;
  story.does(ReplaceMemberInvoice, { action, buyerId: exporter, invoiceId: invoice!.id }, treasurer);
  story.judges(lotId, 90);
  expect(await listNotes(story)).toEqual(['Export', 'Export', 'Reverse charge', 'Reverse charge']);
});

it('Members’ invoices without tax state the seller’s note of their day of issue', async () => {
  const story = new PurchaseStory({ wants: ['100', '200'] });
  story.does(SetSellerDetails, { taxNote: 'Small business' }, treasurer);
  story.charge().does(SetSellerDetails, { taxNote: 'Exempt' }, treasurer);
  expect(await listNotes(story)).toEqual(['Small business', 'Small business']);
});
