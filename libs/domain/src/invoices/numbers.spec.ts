import { logStream, systemActor } from '@jointly/kernel';
import { coordinator, delegateOf, memberId, Story, testAssociation, treasurer } from '../testing';
import { computeTaxes, invoiceTotal } from './content';
import { ReplaceMemberInvoice } from './corrections';
import { NumberInvoices, printedNumber } from './numbers';

describe('The numbers of members’ invoices', () => {
  const numbering =
    (story: Story) =>
    (billingId: string, count: number, id = 'purchase_1') =>
      story
        .does(NumberInvoices, { action: { kind: 'bulkPurchase', id }, billingId, count }, systemActor)
        .events.map(({ data }) => printedNumber(data['series'] as string | undefined, data['first'] as number));

  it('run without gaps, in separate series for the association and for a consortium', () => {
    const number = numbering(new Story());
    expect(number('a', 600)).toEqual(['000001']);
    expect(number('a', 600)).toEqual([]);
    expect(number('b', 2, 'purchase_2_consortium_1')).toEqual(['000001']);
    expect(number('c', 1, 'purchase_3')).toEqual(['000601']);
  });

  it('begin a new series after every restore from a backup', () => {
    const story = new Story();
    const number = numbering(story);
    const restore = (epoch: number) =>
      story.world.tell(logStream(testAssociation), { type: 'LogRestored', data: { epoch } });
    number('a', 3);
    restore(36);
    expect([number('a', 3), number('b', 2), number('c', 1)]).toEqual([[], ['10-000001'], ['10-000003']]);
    restore(47);
    expect(number('d', 1)).toEqual(['1B-000001']);
  });

  it('advance by two when a treasurer replaces an invoice', () => {
    const story = new Story();
    const invoice = {
      action: { kind: 'bulkPurchase', id: 'purchase_1' } as const,
      enterpriseId: memberId(1),
      invoiceId: 'one',
    };
    const replace = (by = treasurer) => story.tries(ReplaceMemberInvoice, invoice, by).refusal?.code;
    expect([replace(delegateOf(memberId(1))), replace(), replace()]).toEqual([
      'NOT_PERMITTED',
      undefined,
      'INVOICE_REPLACED',
    ]);
    expect(numbering(story)('a', 1)).toEqual(['000003']);
  });

  it('name the buyer of a sale, and no member, when its invoice is replaced', () => {
    const story = new Story();
    const invoice = { action: { kind: 'jointSale', id: 'sale_1' } as const, invoiceId: 'one' };
    expect(story.tries(ReplaceMemberInvoice, invoice, treasurer).refusal?.field).toBe('enterpriseId');
    expect(story.does(ReplaceMemberInvoice, { ...invoice, buyerId: 'supplier_1' }, treasurer).events).toMatchObject([
      { type: 'SaleInvoiceReplaced', data: { buyerId: 'supplier_1' } },
      { type: 'InvoicesNumbered', data: { count: 2 } },
    ]);
  });

  it('are given only by the system', () => {
    const billing = { action: { kind: 'bulkPurchase', id: 'purchase_1' } as const, billingId: 'a', count: 1 };
    expect(new Story().tries(NumberInvoices, billing, coordinator).refusal?.code).toBe('NOT_PERMITTED');
  });
});

it('Tax is rounded once for each rate, halves away from zero', () => {
  const line = (minor: number, taxRate?: string) => ({ kind: 'GOODS' as const, minor, ...(taxRate && { taxRate }) });
  const lines = [line(4, '0.1'), line(4, '0.10'), line(-25, '0.06'), line(100)];
  expect(computeTaxes(lines)).toEqual([
    { rate: '0.06', net: -25, tax: -2 },
    { rate: '0.1', net: 8, tax: 1 },
  ]);
  expect(invoiceTotal(lines, computeTaxes(lines), 'EUR').minor).toBe(82);
});
