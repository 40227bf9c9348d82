import { QueryFailed } from '../../../visit';
import { visitBy, downloaded, type Asked } from '../../../shown-pages.fixture';
import { etb, item, member, opened, page, treasurerWith, union } from '../books.fixture';

const payment = (name: string, differences: object = {}) =>
  item({
    id: name,
    kind: 'PAYMENT_IN',
    party: member(name),
    through: 'BANK',
    paidAt: '2026-02-01T08:00:00Z',
    ...differences,
  });

describe('The list of payments', () => {
  const entries = [
    payment('Mill'),
    payment('Press', { amount: etb('0.00') }),
    item({ id: 'item_3', kind: 'REVERSAL', undoes: { id: 'Press' }, party: member('Press') }),
    payment('Dairy', { status: 'REJECTED', reason: '<b>Nothing came in.' }),
    payment('Forge', { status: 'ENTERED' }),
    payment('Union', { kind: 'PAYMENT_OUT', amount: etb('30.00') }),
    item({ kind: 'TRANSFER', party: null, status: 'REJECTED', reason: 'It is still here.' }),
  ];

  it('links to a receipt for confirmed payments, and marks reversed, rejected and waiting ones', async () => {
    const { text, html } = await opened(treasurerWith(entries), 'payments');
    for (const row of [
      'Mill Payment received Feb 1 +100.00 Receipt',
      'Press Payment received Feb 1 100.00 Reversed',
      'Dairy Payment received, &lt;b>Nothing came in. Feb 1 +100.00 Rejected',
      'Forge Payment received Feb 1 +100.00 Waiting for approval',
      'Union Payment sent Feb 1 −30.00 Receipt',
      'Transfer It is still here. Feb 1 100.00 Rejected',
    ])
      expect(text).toContain(row);
    expect(html).toContain('<s>100.00</s>');
  });

  it('counts only confirmed payments in the download’s columns "Money in" and "Money out"', async () => {
    const { head, rows } = (await opened(treasurerWith(entries, {}, '?download=csv'), 'payments')).sheet!;
    const column = (name: string) => rows.map((row) => row[head.indexOf(name)]).filter(Boolean);
    expect([column('Money in'), column('Money out')]).toEqual([[{ amount: '100.00' }], [{ amount: '30.00' }]]);
  });

  it('is shown at /money if the address has a filter such as ?show=waiting', async () => {
    expect((await opened(treasurerWith(entries, {}, '?show=waiting'))).text).toContain('Forge Payment received');
  });

  it('shows one page of a long list, with a link to the next', async () => {
    const answer = ({ after }: Asked) => ({
      accountItems: after
        ? page([payment('Press')])
        : { nodes: [payment('Mill')], pageInfo: { hasNextPage: true, endCursor: 'next' } },
    });
    const at = (query: string) =>
      opened(visitBy(['TREASURER'], answer, { address: new URL(`http://localhost/${query}`) }), 'payments');
    expect((await at('')).html.match(/>Mill|>Press|\?after=next/g)).toEqual(['>Mill', '?after=next']);
    expect((await at('?after=next')).text).toContain('Press Payment received Feb 1 +100.00 Receipt');
  });

  it('falls back to the order of recording, with a note, if it is too long to sort by date', async () => {
    const answer = (asked: object) => {
      if ('orderBy' in asked && asked.orderBy === 'DATE') throw new QueryFailed();
      return { accountItems: page([payment('Mill')]) };
    };
    expect((await opened(visitBy(['TREASURER'], answer), 'payments')).text).toMatch(/too long to sort.*Mill/);
  });
});

it('The form for a transfer guesses neither of its accounts', async () => {
  const { html } = await opened(treasurerWith([]), 'transfer');
  expect(html.match(/(?<=name=")(from|to)\b|(?<=value=")\w+(?=" selected)/g)).toEqual(['from', 'to']);
});

it('A transfer’s page shows its two accounts', async () => {
  const node = item({ kind: 'TRANSFER', party: null, open: etb('0.00'), fromAccount: 'loan', toAccount: 'bank' });
  const { text } = await opened(treasurerWith([], { node }), 'items', 'item_1');
  expect(text).toContain('From Loans To Bank');
});

it.each([true, false])(
  'The annual statement offers to close a year only if books were kept for that year: %s',
  async (wasKept) => {
    const year = { startsAt: '2025-01-01T00:00:00Z', endsAt: '2026-01-01T00:00:00Z', status: 'OPEN', closings: [] };
    const part = { total: etb('0.00'), previousTotal: etb('0.00'), rows: [] };
    const parts = {
      income: part,
      expenses: part,
      assets: part,
      liabilities: part,
      funds: part,
      membersSaved: [],
      bankBalances: [],
    };
    const annualStatement = { ...parts, year, surplus: etb('0.00'), previousSurplus: etb('0.00') };
    const financialYears = [{ ...year, isNextToClose: true, wasKept }];
    const { text } = await opened(treasurerWith([], { financialYears, annualStatement }), 'statement');
    expect(text.includes('Close the year')).toBe(wasKept);
  },
);

it('The money overview shows the balance of each account, and the entries that await approval', async () => {
  const trialBalance = [{ account: 'cash', balance: etb('100.00') }];
  const more = { trialBalance, cashBook: page([]) };
  const { text, html } = await opened(treasurerWith([payment('Forge', { status: 'ENTERED' })], more));
  expect(text).toContain('Total on hand 100.00 Bank 0.00 Cash 100.00 Mobile money 0.00 Waiting for approval');
  expect(text).toContain('Forge Payment received Feb 1 +100.00 Waiting for approval');
  expect(html).toContain('<a class="btn" href="money/bank">');
});

it('A program that downloads /money/cash gets the cash payments, the latest first', async () => {
  const paid = (name: string, through: string, reference = 'Slip 7') => payment(name, { through, reference });
  const visit = treasurerWith([paid('Press', 'CASH'), paid('Dairy', 'BANK'), paid('Mill', 'BANK', 'Cash')]);
  const { head, rows } = (await downloaded(visit, 'money', 'cash'))!;
  expect(head).toEqual(['Day', 'Member', 'Amount', 'Status']);
  expect(rows.map(([day, name]) => [day, name])).toEqual([
    [{ day: '2026-02-01' }, 'Press'],
    [{ day: '2026-02-01' }, 'Mill'],
  ]);
});

it('A program that downloads /money gets the open items in four columns', async () => {
  const bills = [
    item({ dueAt: '2026-03-10T00:00:00Z' }),
    item({ inFavourOf: 'PARTY', party: union, open: etb('7.50') }),
  ];
  const { head, rows } = (await downloaded(treasurerWith(bills), 'money'))!;
  expect([head, ...rows]).toEqual([
    ['Member', 'To receive', 'To pay', 'Due on'],
    ['Mill', { amount: '100.00' }, null, { day: '2026-03-09' }],
    ['Union', null, { amount: '7.50' }, null],
  ]);
});
