import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../../visit';
import { visitBy } from '../../../shown-pages.fixture';
import { Steps } from './steps';
import { PurchaseRecord } from './record';

const invoice = { id: 'invoice_1', number: 'A-1', total: { amount: '540.00', currency: 'ETB' } };

function pageIn(phase: string, invoices: readonly object[]): string {
  const viewerActions = ['recordInvoice', 'voidInvoice'].map((command) => ({ command, refusal: null }));
  const purchase = {
    id: 'purchase_1',
    phase,
    currency: 'ETB',
    baselines: [],
    participants: [],
    missingSellerDetails: [],
    uninvoiced: [],
    openedAt: '2026-01-05T08:00:00.000Z',
    viewerActions,
    invoices,
  };
  const visit = visitBy(['TREASURER']);
  const data = { purchase, members: [], suppliers: [] };
  const steps = [false, true].map((areRare) => h(Steps, { data, areRare } as never));
  return renderToString(h(VisitContext.Provider, { value: visit }, [...steps, h(PurchaseRecord, data as never)]));
}

/** The titles of the steps that a treasurer can take. */
const stepsIn = (phase: string, invoices: readonly object[]): string[] =>
  pageIn(phase, invoices).match(/(?<=<(summary|h2)>)[^<]*[^< ]/g) ?? [];

const linksBeside = (invoices: readonly object[]): string[] =>
  pageIn('CLOSED', invoices).match(/(?<=aria-label=")[^"]*/g) ?? [];

describe('A supplier’s invoice', () => {
  it('can be recorded before the goods arrive, since some suppliers want their money first', () => {
    expect(stepsIn('ORDERED', [])).toContain('Record the supplier’s invoice');
  });

  it('can be corrected or withdrawn, also after the purchase is closed', () => {
    expect(linksBeside([invoice])).toEqual(['Correct: Invoice A-1', 'Withdraw: Invoice A-1']);
    expect(linksBeside([{ ...invoice, voided: true }])).toEqual([]);
  });

  it('has no links to correct or withdraw it while a credit note refers to it', () => {
    const note = { ...invoice, id: 'invoice_2', number: 'C-1', creditsId: invoice.id };
    expect(linksBeside([invoice, note])).toEqual(['Correct: Credit note C-1', 'Withdraw: Credit note C-1']);
  });
});
