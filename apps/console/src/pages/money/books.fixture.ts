import type { Sheet } from '../../downloads/sheet';
import { type MemberVisit } from '../../visit';
import { noMore, shown, visitBy, withAllRows } from '../../shown-pages.fixture';

export const etb = (amount: string) => ({ amount, currency: 'ETB' });
export const member = (name: string) => ({ __typename: 'Enterprise', id: name, name });
export const union = { __typename: 'Supplier', id: 'supplier_1', name: 'Union' };

const unpaidBill = (differences: object) => ({
  ...{ __typename: 'AccountItem', id: 'item_1', kind: 'CHARGE', status: 'POSTED', standing: 'DUE' },
  ...{ purpose: null, categoryAccount: null, batch: null },
  ...{ inFavourOf: 'ASSOCIATION', party: member('Mill'), action: null, dueAt: null },
  ...{ belongsAt: null, datedAt: '2026-02-01T08:00:00Z', recordedAt: '2026-02-01T08:00:00Z' },
  ...{ amount: etb('100.00'), open: etb('100.00'), ...differences },
});

/** An unpaid bill of 100.00, with these differences. It is its debt's only bill. */
export function item(differences: object) {
  const bill = unpaidBill(differences);
  const debt = { amount: bill.amount, open: bill.open, writtenOff: etb('0.00'), bills: [bill] };
  return { originalAmount: bill.amount, ...bill, debt, namedDebt: debt };
}

export const page = (nodes: readonly object[]) => ({ nodes, pageInfo: noMore });

/** A treasurer at this address, to whom the API lists these items. */
export const treasurerWith = (items: readonly object[], more: object = {}, query = '') =>
  visitBy(['TREASURER'], () => ({ accountItems: page(items), ...more }), {
    address: new URL(`http://localhost/village/money${query}`),
  });

const menu = /<details class="menu more".*?<\/details>/g;

/** The words of a page below `/money` without its menus, and the file that it gives. */
export async function opened(visit: MemberVisit, ...path: string[]) {
  let sheet: Sheet | undefined;
  const value = { ...visit, onDownload: (table: Sheet) => void (sheet = table) };
  const html = await shown(value, 'money', ...path);
  return {
    html,
    sheet: sheet && (await withAllRows(sheet)),
    text: html.replaceAll(menu, '').replaceAll(/(<[^>]*>|\s)+/g, ' '),
  };
}
