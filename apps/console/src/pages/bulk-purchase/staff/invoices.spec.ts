import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../../visit';
import { visitBy } from '../../../shown-pages.fixture';
import { Steps } from './steps';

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
    viewerActions,
    invoices,
  };
  const visit = visitBy(['TREASURER']);
  const data = { purchase, members: [], suppliers: [] };
  const steps = [false, true].map((areRare) => h(Steps, { data, areRare } as never));
  return renderToString(h(VisitContext.Provider, { value: visit }, steps));
}

/** The titles of the steps that a treasurer can take. */
const stepsIn = (phase: string, invoices: readonly object[]): string[] =>
  pageIn(phase, invoices).match(/(?<=<(summary|h2)>)[^<]*[^< ]|A-1, 540\.00/g) ?? [];

describe('A supplier’s invoice', () => {
  it('can be recorded before the goods arrive, since some suppliers want their money first', () => {
    expect(stepsIn('ORDERED', [])).toEqual(['Record the supplier’s invoice']);
  });

  it('can be voided, also after the purchase is closed', () => {
    const step = ['Void an invoice', 'A-1, 540.00'];
    expect(stepsIn('CLOSED', [{ ...invoice, voided: false }])).toEqual(step);
    expect(stepsIn('SETTLING', [{ ...invoice, voided: false }])).toEqual(['Record the supplier’s invoice', ...step]);
    expect(stepsIn('CLOSED', [{ ...invoice, voided: true }])).toEqual([]);
  });
});
