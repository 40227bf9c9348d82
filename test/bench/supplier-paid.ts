import { accountStream, sharingOutStream, type AccountEvent, type BulkPurchaseEvent } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { association, start, type HistoryEntry } from './history';

type Invoice = Extract<BulkPurchaseEvent, { type: 'InvoiceRecorded' }>['data'];

/**
 * Completes a history of purchases: the supplier is paid before each one closes, and then its advances are released.
 * So processes that start over find nothing left to do, as on a real log.
 */
export function* withSupplierPaid(history: Iterable<HistoryEntry>): Generator<HistoryEntry> {
  let invoice!: Invoice;
  for (const entry of history) {
    const [stream, { type, data }, at = start] = entry;
    if (type === 'InvoiceRecorded') invoice = data as unknown as Invoice;
    if (type !== 'BulkPurchaseClosed') {
      yield entry;
      continue;
    }
    const { purchaseId, supplierId, invoiceId: itemId } = invoice;
    for (const event of paid(invoice, at)) yield [accountStream(association, supplierId), event, at];
    yield [stream, { type: 'SettlementRecorded', data: { purchaseId, itemId, settled: true } }, at];
    yield entry;
    const released = { action: { kind: 'bulkPurchase', id: purchaseId }, parties: [] };
    yield [sharingOutStream(association, purchaseId), { type: 'AdvancesReleased', data: released }, at];
  }
}

function* paid({ purchaseId, supplierId, invoiceId, total }: Invoice, at: Instant): Generator<AccountEvent> {
  const { minor } = total;
  const party = { kind: 'SUPPLIER' as const, id: supplierId };
  const action = { kind: 'bulkPurchase', id: purchaseId } as const;
  const lines = (against: string, amount: number) => [
    { account: `party:${supplierId}`, minor: amount },
    { account: against, minor: -amount },
  ];
  const bill = { itemId: invoiceId, action, dueAt: at };
  const itemId = `payment_${purchaseId}`;
  const owed = { party, ...bill, kind: 'OBLIGATION' as const, amount: { ...total, minor: -minor }, matches: [] };
  const cost = lines(`action:bulkPurchase:${purchaseId}`, -minor);
  yield { type: 'ItemPosted', data: { ...owed, standing: [{ ...bill, open: minor }], lines: cost } };
  const made = { party, itemId, kind: 'PAYMENT' as const, amount: total, paidAt: at };
  yield { type: 'ItemEntered', data: { ...made, partyId: supplierId } };
  const matches = [{ debit: itemId, credit: invoiceId, by: itemId, minor }];
  const standing = [
    { itemId, open: 0 },
    { ...bill, open: 0 },
  ];
  yield { type: 'ItemPosted', data: { ...made, matches, standing, lines: lines('bank', minor) } };
}
