// The download of all open items: name, amount to receive, amount to pay, and due day. Other programs read this file,
// so its address and its four columns must not change.
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { lastMomentBefore } from '../../../texts/moments';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { loadItems } from '../items/items.query';
import { byUrgency } from './open-items';
import { Download } from '../../../components';
import { listHeadings } from '../../../downloads/columns';

export async function openItemsFile(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, format } = visit;
  const { nodes } = (await loadItems(visit, book, { open: true })).rows;
  const rows = byUrgency(visit, nodes).map(({ party, action, note, open, inFavourOf, dueAt }) => {
    const name = note ? joinWithCommas(action?.title, note) : party?.name;
    const isReceivable = inFavourOf === 'ASSOCIATION';
    const toReceive = isReceivable ? { amount: open.amount } : null;
    const toPay = isReceivable ? null : { amount: open.amount };
    const dueDay = dueAt && { day: format.field(lastMomentBefore(dueAt)) };
    return [name, toReceive, toPay, dueDay];
  });
  const title = t('money.title');
  const body = (
    <>
      <h1>{title}</h1>
      <Download sheet={() => ({ name: title, head: listHeadings(t, 'money'), rows })} />
    </>
  );
  return { title, body };
}
