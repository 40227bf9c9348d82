import { h } from 'preact';
import { visitBy } from '../../../shown-pages.fixture';
import { Steps } from './steps';
import { PurchaseRecord } from './record';
import { renderWithMenus } from '../../../components/menu/render';

const invoice = { id: 'invoice_1', number: 'A-1', total: { amount: '540.00', currency: 'ETB' } };

function pageIn(phase: string, invoices: readonly object[]): string {
  const viewerActions = ['recordInvoice', 'voidInvoice'].map((command) => ({ command, refusal: null }));
  const purchase = {
    id: 'purchase_1',
    phase,
    currency: 'ETB',
    baselines: [],
    participants: [],
    missingInvoiceDetails: [],
    uninvoiced: [],
    openedAt: '2026-01-05T08:00:00.000Z',
    viewerActions,
    invoices,
  };
  const visit = visitBy(['TREASURER']);
  const data = { purchase, members: [], suppliers: [] };
  const body = [h(Steps, { data } as never), h(PurchaseRecord, data as never)];
  return renderWithMenus(visit, { title: 'Seed', body }, () => body);
}

/** The pages to which the menus of the invoices lead. */
const linksBeside = (invoices: readonly object[]): string[] =>
  pageIn('CLOSED', invoices).match(/\w+\/invoice_\d/g) ?? [];

describe('A supplier’s invoice', () => {
  it('can be recorded before the goods arrive, since some suppliers want their money first', () => {
    expect(pageIn('ORDERED', [])).toContain('Record the supplier’s invoice');
  });

  it('can be corrected or withdrawn, also after the purchase is closed', () => {
    expect(linksBeside([invoice])).toEqual(['correct/invoice_1', 'withdraw/invoice_1']);
    expect(linksBeside([{ ...invoice, voided: true }])).toEqual([]);
  });

  it('has no links to correct or withdraw it while a credit note refers to it', () => {
    const note = { ...invoice, id: 'invoice_2', number: 'C-1', creditsId: invoice.id };
    expect(linksBeside([invoice, note])).toEqual(['correct/invoice_2', 'withdraw/invoice_2']);
  });
});
