// Keeps a sale's weighing sheet until it is confirmed, so that a wrong one can be corrected without typing it again.
import type { ChangeEvent } from '@jointly/domain';
import type { Documents, Recorded } from '@jointly/projections';
import { ifSet } from '@jointly/kernel';
import { dataWithSealPlaces } from '../documents';
import type { SaleSheet } from './documents';

export function noteSheet(event: Recorded<ChangeEvent>, saleId: string, sheets: Documents<SaleSheet>): void {
  const { changeId, said } = event.data;
  const { evidence, reason } = dataWithSealPlaces(event) as Partial<SaleSheet>;
  if (event.type === 'ChangeProposed' && event.data.command === 'RecordSaleDeliveries') {
    sheets.put(saleId, { ...said, changeId, evidence, status: 'OPEN' } as SaleSheet);
  } else if (sheets.get(saleId)?.changeId === changeId) {
    sheets.update(saleId, { status: event.type === 'ChangeApproved' ? 'ACCEPTED' : 'REJECTED', ...ifSet({ reason }) });
  }
}
