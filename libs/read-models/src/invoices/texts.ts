// Keeps the titles and the names of goods that the next invoice would state.
import { billingCategories, jointSale, type BatchEvent } from '@jointly/domain';
import { ifSet, parseStreamId } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import type { UnissuedInvoice } from './documents';
import type { InvoiceTables } from './tables';

export const actionCategories = [...billingCategories, jointSale.category];

export function noteRunOfDues({ type, data }: Recorded<BatchEvent>, { actions }: InvoiceTables): void {
  if (type === 'DuesProposed') actions.put(data.batchId, { title: data.title, periodEndsAt: data.periodEndsAt });
  if (type === 'BatchTitleEdited') actions.put(data.batchId, { ...actions.get(data.batchId), title: data.title });
}

export function noteTexts({ stream, revision, type, data }: Recorded, { actions }: InvoiceTables): void {
  const isTitle = revision === 0 || type === 'TitleCorrected';
  const isGoods = type === 'TextEdited' && data['edited'] === 'GOODS';
  if (!isTitle && !isGoods) return;
  const { category, id } = parseStreamId(stream);
  if (!actionCategories.includes(category)) return;
  const changedText = isGoods ? { goods: data['text'] as string } : { title: data['title'] as string };
  actions.put(id, { ...actions.get(id), ...changedText });
}

/**
 * Gives an invoice the present title of its joint action and the present name of the goods. A credit note that cancels
 * an invoice has a title already. It is returned unchanged, so that it repeats the words of the cancelled invoice.
 */
export function withPresentTexts<Invoice extends UnissuedInvoice>(invoice: Invoice, { actions }: InvoiceTables) {
  const { title = '', goods, periodEndsAt } = actions.get(invoice.actionId) ?? {};
  if (goods === undefined || 'title' in invoice) return { title, ...ifSet({ periodEndsAt }), ...invoice };
  const lines = invoice.lines.map((line) => (line.kind === 'GOODS' ? { ...line, name: goods } : line));
  return { title, ...invoice, lines };
}
