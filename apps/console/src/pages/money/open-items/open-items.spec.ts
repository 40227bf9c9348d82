import { shown, visitBy, type Asked } from '../../../shown-pages.fixture';
import { etb, item, member, opened, page, treasurerWith, union } from '../books.fixture';

describe('The list “To receive”', () => {
  const due = (name: string, standing: string, dueAt: string | null) => item({ party: member(name), standing, dueAt });

  it('has overdue amounts first, the oldest at the top, and then the others by their due date', async () => {
    const bills = [
      due('No date', 'DUE', null),
      due('In April', 'DUE', '2026-04-01T00:00:00Z'),
      due('Disputed', 'DUE', '2026-01-01T00:00:00Z'),
      due('Since February', 'OVERDUE', '2026-02-20T00:00:00Z'),
      due('Since January', 'OVERDUE', '2026-01-20T00:00:00Z'),
    ];
    const { text } = await opened(treasurerWith(bills), 'receive');
    const order = ['Since January', 'Since February', 'Disputed', 'In April', 'No date'];
    expect(text.match(new RegExp(order.join('|'), 'g'))).toEqual(order);
    expect(text).toMatch(/5 unpaid bills 200\.00 ETB is overdue.*February 10 days overdue.*Due Mar 31.*Total 500\.00/);
  });

  it('calls only that part of a bill overdue whose time to pay has ended', async () => {
    const bill = { ...due('Mill', 'OVERDUE', '2026-01-20T00:00:00Z'), overduePart: etb('60.00') };
    const { text } = await opened(treasurerWith([bill]), 'receive');
    expect(text).toMatch(/60\.00 ETB is overdue.*Mill 60\.00 ETB overdue.*Total 100\.00/);
  });

  it('sorts bills with the same due day by the party’s name', async () => {
    const bills = ['Zewdu', 'Émile', 'Abebe', 'Fana'].map((name, n) => due(name, 'DUE', `2026-04-01T0${5 - n}:00:00Z`));
    const { text } = await opened(treasurerWith(bills), 'receive');
    expect(text.match(/Zewdu|Émile|Abebe|Fana/g)).toEqual(['Abebe', 'Émile', 'Fana', 'Zewdu']);
  });

  it.each([
    ['first', '', true],
    ['last', '?after=next', false],
  ])('keeps the API’s order on the %s page of a list with several pages', async (_, query, hasNextPage) => {
    const nodes = ['Zewdu', 'Abebe'].map((name) => due(name, 'DUE', '2026-04-01T00:00:00Z'));
    const accountItems = { nodes, pageInfo: { hasNextPage, endCursor: 'next' } };
    const { text } = await opened(treasurerWith([], { accountItems }, query), 'receive');
    expect(text.match(/Zewdu|Abebe/g)).toEqual(['Zewdu', 'Abebe']);
  });

  it('shows no total on one page of several, and downloads all pages', async () => {
    const answer = ({ after }: Asked) => ({
      accountItems: after
        ? page([item({ party: member('Press') })])
        : { nodes: [item({})], totalCount: 2, pageInfo: { hasNextPage: true, endCursor: 'next' } },
    });
    const at = (query: string) =>
      opened(visitBy(['TREASURER'], answer, { address: new URL(`http://localhost/${query}`) }), 'receive');
    expect((await at('')).text.match(/2 open items|Total|Next/g)).toEqual(['2 open items', 'Next']);
    expect((await at('?download=csv')).sheet!.rows.map(([name]) => name)).toEqual(['Mill', 'Press']);
  });
});

const invoice = (id: string) => item({ id, kind: 'INVOICE', inFavourOf: 'PARTY', party: union });
const entered = { kind: 'PAYMENT_OUT', inFavourOf: 'ASSOCIATION', party: union, amount: etb('100.00') };
const credit = (name: string, differences: object = {}) =>
  item({ id: name, kind: 'PAYMENT_IN', inFavourOf: 'PARTY', party: member(name), ...differences });

describe('The list “To pay”', () => {
  it('offers the payment of each bill, also of two equal ones from one supplier', async () => {
    const waiting = page([{ ...entered, settles: { id: 'item_2' }, furtherBills: [] }]);
    const { text } = await opened(treasurerWith(['item_1', 'item_2'].map(invoice), { waiting }), 'pay');
    expect(text).toMatch(/Union( [\d.]+){3} Record payment Union Waiting for approval( [\d.]+){3} Total/);
  });

  const none = Object.fromEntries(['paidForNextYear', 'loans', 'taxOwed'].map((name) => [name, etb('0.00')]));
  const figures = { ...none, toPay: etb('100.00'), paidInAdvance: etb('100.00') };
  const bookSummary = { ...figures, advances: ['Early'], yearEndsAt: '2027-01-01T00:00:00Z' };

  it('does not call a credit for next year paid in advance', async () => {
    const nextYear = credit('Next', { kind: 'OBLIGATION', datedAt: '2027-01-01T00:00:00Z' });
    const { text } = await opened(treasurerWith([credit('Early'), nextYear], { bookSummary }), 'pay');
    expect(text).toMatch(/Early Kept for the next.*Total 100\.00 Not yet due \(next year\).*Next Not yet due/);
  });

  it('lists refunds that are due apart from advances that are kept for the next bill', async () => {
    const { text } = await opened(treasurerWith([credit('Early'), credit('Late')], { bookSummary }), 'pay');
    expect(text).toMatch(/1 payment to make.*Late Refund due.*Total 100\.00 Paid in advance.*Early Kept for the next/);
  });
});

describe('The page of a bill or credit', () => {
  const pageOf = (node: object, more: object = {}) => opened(treasurerWith([], { node, ...more }), 'items', 'item_1');

  it('offers no payment form while a payment waits for approval, also if that is on a later page of the list', async () => {
    const answer = ({ after }: Asked) => ({
      node: invoice('item_1'),
      waiting: after ? page([entered]) : { nodes: [], pageInfo: { hasNextPage: true, endCursor: 'next' } },
    });
    const { html } = await opened(visitBy(['TREASURER'], answer), 'items', 'item_1');
    expect(html.match(/Waiting for approval|enterPayments|writeOff/g)).toEqual(['Waiting for approval']);
  });

  it('prefills only the remaining amount while a part payment waits for approval', async () => {
    const waiting = page([{ ...entered, settles: { id: 'item_1' }, furtherBills: [], amount: etb('30.00') }]);
    const { html } = await pageOf(invoice('item_1'), { waiting });
    expect(html.match(/<input[^>]*"payments\.0\.amount\.amount"[^>]*>/)![0]).toContain('value="70"');
  });

  it.each([union, member('Mill')])('says why a reserved deposit of $name can’t be refunded', async (party) => {
    const deposit = (isReserved: boolean) =>
      credit('', { kind: 'DEPOSIT', party, isReserved, action: { title: 'Seed' } });
    const offered = async (isReserved: boolean) =>
      (await pageOf(deposit(isReserved))).html.match(/enterPayments|paid for “Seed”/g);
    expect([await offered(true), await offered(false)]).toEqual([['paid for “Seed”'], ['enterPayments']]);
  });

  it('sends the id of the bill to settle (obligationId) when paying an invoice, but not when refunding a deposit', async () => {
    const namesBill = async (kind: string) =>
      (await pageOf({ ...invoice('item_1'), kind })).html.includes('obligationId');
    expect([await namesBill('DEPOSIT'), await namesBill('INVOICE')]).toEqual([false, true]);
  });

  it.each(['dueAt', 'extendedDueAt'])(
    'offers to write off a bill before its %s, and names that date',
    async (field) => {
      const node = item({ dueAt: '2026-01-01T00:00:00Z', [field]: '2026-04-01T00:00:00Z' });
      const { html } = await opened(treasurerWith([], { node }, '?form=writeOff'), 'items', 'item_1');
      expect(html.match(/not due until March 31|beforeDue/g)).toEqual(['beforeDue', 'not due until March 31']);
    },
  );

  it('has a receipt that names each bill of the payment', async () => {
    const paid = { status: 'POSTED', paidAt: '2026-01-02T00:00:00Z', settles: { purpose: 'Dues' } };
    const node = credit('Mill', { ...paid, furtherBills: [{ purpose: 'Sugar' }] });
    const html = await shown(treasurerWith([], { node }), 'print', 'receipt', 'item_1');
    expect(html).toMatch(/Dues.*Sugar/);
  });

  it('has no forms for an auditor', async () => {
    const { html } = await opened(
      visitBy(['AUDITOR'], () => ({ node: item({}) })),
      'items',
      'item_1',
    );
    expect(html.match(/Outstanding|<form|form=/g)).toEqual(['Outstanding']);
  });
});
