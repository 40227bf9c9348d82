// The latest cash payments as a file. Programs download it at the address of the form.
import { Table } from '../../../components';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { loadItems, type Item } from '../items/items.query';
import { paymentCells } from './payments';

/** Cash payments of release f4bd5063 have only their reference to show it. */
const isCash = ({ paidAt, reference, kind, through }: Item) =>
  paidAt && (reference === 'Cash' || (kind === 'PAYMENT_IN' && through === 'CASH'));

export async function cashFile(visit: MemberVisit, book: Book) {
  const payments = (await loadItems(visit, book, {})).rows.nodes.filter(isCash).slice(-100).reverse();
  const title = visit.t('money.till.CASH');
  return {
    title,
    body: <Table name={title} rows={payments} columns={{}} download="cash" fileCells={paymentCells(visit, book)} />,
  };
}
