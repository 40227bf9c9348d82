// The latest cash payments as a file. Programs download it at the address of the form.
import { Download } from '../../../components';
import { listHeadings } from '../../../download-columns';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { findFlaw } from '../items/item-words';
import { loadItems, type Item } from '../items/items.query';

/** Cash payments of release f4bd5063 have only their reference to show it. */
const isCash = ({ paidAt, reference, kind, through }: Item) =>
  paidAt && (reference === 'Cash' || (kind === 'PAYMENT_IN' && through === 'CASH'));

export async function cashFile(visit: MemberVisit, book: Book) {
  const { t, format } = visit;
  const payments = (await loadItems(visit, book, {})).rows.nodes.filter(isCash).slice(-100).reverse();
  const rows = payments.map((one) => [
    format.field(one.paidAt!),
    one.party?.name,
    Number(one.amount.amount),
    t(findFlaw(one)?.key ?? 'money.status.approved'),
  ]);
  const title = t('money.till.CASH');
  return { title, body: <Download sheet={() => ({ name: title, head: listHeadings(t, 'cash'), rows })} /> };
}
