import { downloaded, visitBy, type Asked } from '../../shown-pages.fixture';
import { etb, item, member } from './books.fixture';

const pageOf = (pages: readonly (readonly object[])[], { after }: Asked) => {
  const index = Number(after ?? 0);
  return { nodes: pages[index], pageInfo: { hasNextPage: index + 1 < pages.length, endCursor: `${index + 1}` } };
};

it('The cash book’s download adds up, even if an entry with an earlier date is posted while it is sent', async () => {
  const line = (amount: string, balance: string) => ({
    ...{ at: '2026-02-01T08:00:00Z', datedAt: '2026-02-01T08:00:00Z', item: null },
    movements: [{ account: 'BANK', amount: etb(amount), balance: etb(balance) }],
  });
  // Between the two pages, 1,000 were posted for an earlier day.
  const pages = [[line('5.50', '105.50')], [line('-2.25', '1103.25')]];
  const visit = visitBy(['TREASURER'], (asked) => ({
    cashBook: pageOf(pages, asked),
    trialBalance: [{ account: 'bank', balance: etb('100.00') }],
  }));
  const sheet = await downloaded(visit, 'money', 'cashbook');
  const balances = ['100.00', '105.50', '103.25', '103.25'];
  expect(sheet?.rows.map((row) => row[4])).toEqual(balances.map((amount) => ({ amount })));
});

it('The download of payments lists the latest first, and payments of the same moment in the order of recording', async () => {
  const paid = (name: string, day: number) =>
    item({ kind: 'PAYMENT_IN', party: member(name), datedAt: `2026-02-0${day}T08:00:00Z` });
  const pages = [[paid('A', 3), paid('D', 2)], [paid('C', 2)], [paid('B', 2), paid('F', 1), paid('E', 1)]];
  const visit = visitBy(['TREASURER'], (asked) => ({ accountItems: pageOf(pages, asked) }));
  const sheet = await downloaded(visit, 'money', 'payments');
  expect(sheet?.rows.map(([, name]) => name)).toEqual([...'ABCDEF']);
});

it('The cash book’s download is aborted if a year is reopened meanwhile and a line would appear twice', async () => {
  const line = (id: string) => ({
    ...{ at: '2026-02-01T08:00:00Z', datedAt: '2026-02-01T08:00:00Z', item: item({ id, kind: 'PAYMENT_IN' }) },
    movements: [{ account: 'BANK', amount: etb('1.00'), balance: etb('1.00') }],
  });
  const pages = [[line('item_a'), line('item_b')], [line('item_a')]];
  const visit = visitBy(['TREASURER'], (asked) => ({ cashBook: pageOf(pages, asked), trialBalance: [] }));
  await expect(downloaded(visit, 'money', 'cashbook')).rejects.toThrow('Entries moved to other dates');
});
