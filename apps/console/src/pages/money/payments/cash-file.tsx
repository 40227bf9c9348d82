// The download of the latest 100 cash payments. Other programs fetch it at the address of the form for cash payments.
import { readBatches } from '../../../api/all';
import { Table } from '../../../components';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { beginItems, loadItems, type Item } from '../items/items.query';
import { paymentCells } from './payments';

/** Whether the item is a cash payment. Release 0.2.0 marked such payments only by the reference "Cash". */
function isCash({ paidAt, reference, kind, through }: Item): boolean {
  if (!paidAt) return false;
  const wasReceivedInCash = kind === 'PAYMENT_IN' && through === 'CASH';
  return wasReceivedInCash || reference === 'Cash';
}

const mostPayments = 100;

async function loadLatestCash(visit: MemberVisit, book: Book): Promise<Item[]> {
  const isSearch = Boolean(visit.address.searchParams.get('q')?.trim());
  if (isSearch) {
    const { rows } = await loadItems(visit, book, {});
    return rows.nodes.filter(isCash).slice(-mostPayments).reverse();
  }
  const latestFirst = await beginItems(visit, book, { orderBy: 'RECORDED', descending: true });
  const payments: Item[] = [];
  for await (const items of readBatches(latestFirst)) {
    payments.push(...items.filter(isCash));
    if (payments.length >= mostPayments) break;
  }
  return payments.slice(0, mostPayments);
}

export async function cashFile(visit: MemberVisit, book: Book) {
  const payments = await loadLatestCash(visit, book);
  const title = visit.t('money.till.CASH');
  return {
    title,
    body: <Table name={title} rows={payments} columns={{}} download="cash" fileCells={paymentCells(visit, book)} />,
  };
}
