import { translatorFor } from '@jointly/languages';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Formatter } from '../texts/formatter';
import { VisitContext } from '../visit';
import { Pay } from './account/pay';
import { Balance } from './balance';
import { noMore, shown, visitBy, type Asked } from './shown-pages.fixture';

describe('The pages for money', () => {
  const amount = { amount: '100.00', currency: 'ETB' };

  it('show receipts for cash, however many items came before', async () => {
    const cash = { id: 'item_1', status: 'POSTED', paidAt: '2026-02-01T08:00:00Z', reference: 'Cash', amount };
    const answer = ({ after }: Asked) => ({
      enterprises: { nodes: [], pageInfo: noMore },
      accountItems: after
        ? { nodes: [{ ...cash, party: { name: 'Mill' } }], pageInfo: noMore }
        : { nodes: [], pageInfo: { hasNextPage: true, endCursor: 'next' } },
    });
    expect(await shown(visitBy(['TREASURER'], answer), 'money', 'cash')).toContain('Receipt');
  });

  it('lead to the account of a supplier that was paid, so that a wrong payment can be taken back', async () => {
    const suppliers = { nodes: [{ id: 'supplier_1', name: 'Union', status: 'ACTIVE' }], pageInfo: noMore };
    const treasurer = visitBy(['TREASURER'], () => ({ suppliers, accountItems: { nodes: [], pageInfo: noMore } }));
    expect(await shown(treasurer, 'money')).toContain('href="people/suppliers"');
    expect(await shown(treasurer, 'people', 'suppliers')).toContain('<a href="print/statement/supplier_1">Union</a>');
  });

  it('show a payment that was taken back as such, and let others be reported as wrong', async () => {
    const cash = { status: 'POSTED', paidAt: '2026-02-01T08:00:00Z', reference: 'Cash', amount };
    const nodes = [
      { ...cash, id: 'item_1', party: { name: 'Mill' } },
      { ...cash, id: 'item_2', party: { name: 'Press' }, amount: { ...amount, amount: '0.00' } },
      { id: 'item_3', status: 'POSTED', undoes: { id: 'item_2' }, party: { name: 'Press' }, amount },
    ];
    const answer = () => ({
      ...{ enterprises: { nodes: [], pageInfo: noMore } },
      accountItems: { nodes, pageInfo: noMore },
    });
    const html = await shown(visitBy(['TREASURER'], answer), 'money', 'cash');
    expect(html.match(/Press |Mill |>Receipt|Taken back|This payment is wrong|(?<=>)[\d.]+\.00/g)).toEqual([
      ...['Press ', '100.00', 'Taken back'],
      ...['Mill ', '100.00', '>Receipt', 'This payment is wrong'],
    ]);
  });

  it('say that a second person refused a cash payment, and why', async () => {
    const cash = { paidAt: '2026-02-01T08:00:00Z', reference: 'Cash', amount, party: { name: 'Mill' } };
    const nodes = [
      { ...cash, id: 'item_1', status: 'REJECTED', reason: 'Nothing came in.' },
      { ...cash, id: 'item_2', status: 'ENTERED', reason: null },
    ];
    const answer = () => ({
      ...{ enterprises: { nodes: [], pageInfo: noMore } },
      accountItems: { nodes, pageInfo: noMore },
    });
    const html = await shown(visitBy(['TREASURER'], answer), 'money', 'cash');
    expect(html.match(/waits for a second person|turned down, Nothing came in\./g)).toEqual([
      'waits for a second person',
      'turned down, Nothing came in.',
    ]);
  });

  it('show whoever confirms cash what the member owes, and why a payment is taken back', async () => {
    const proposal = {
      kind: 'PAYMENT',
      proposedAt: '2026-02-01T08:00:00Z',
      enterprise: { id: 'enterprise_1', name: 'Mill' },
    };
    const changes = [{ field: 'reason', before: [], after: [{ field: 'reason', type: 'TEXT', text: 'It was 10.' }] }];
    const proposals = [
      { ...proposal, id: 'proposal_item_1', amount, terms: [] },
      { ...proposal, id: 'proposal_item_2', amount, terms: [{ field: 'kind', value: 'REVERSAL' }], changes },
    ];
    const bill = { id: 'item_0', party: { id: 'enterprise_1' }, inFavourOf: 'ASSOCIATION', open: { amount: '30.50' } };
    const html = await shown(
      visitBy(['TREASURER'], () => ({ proposals, accountItems: { nodes: [bill], pageInfo: noMore } })),
      'money',
      'confirm',
    );
    expect(html).toContain('<b>Taken back</b> <div');
    expect(html.match(/owes 30\.50|69\.50 more|It was 10\./g)).toEqual(['owes 30.50', '69.50 more', 'It was 10.']);
  });

  it('show all that is open, however many members owe something', async () => {
    const item = { id: 'item_1', party: { name: 'Mill' }, inFavourOf: 'ASSOCIATION', open: amount };
    const answer = ({ after }: Asked) => ({
      accountItems: after
        ? { nodes: [item], pageInfo: noMore }
        : { nodes: [], pageInfo: { hasNextPage: true, endCursor: 'next' } },
    });
    expect(await shown(visitBy(['TREASURER'], answer), 'money')).toContain('Mill');
  });

  it('list overdue amounts first, the oldest at the top, and then the others by their due date', async () => {
    const item = (name: string, standing: string, day?: string) => ({
      ...{ id: name, party: { name }, inFavourOf: 'ASSOCIATION', open: amount },
      ...{ standing, dueAt: day ? `${day}T00:00:00Z` : null },
    });
    const nodes = [
      item('No date', 'DUE'),
      item('In April', 'DUE', '2026-04-01'),
      item('In dispute', 'DUE', '2026-01-01'),
      item('Since February', 'OVERDUE', '2026-02-20'),
      item('Since January', 'OVERDUE', '2026-01-20'),
    ];
    const html = await shown(
      visitBy(['TREASURER'], () => ({ accountItems: { nodes, pageInfo: noMore } })),
      'money',
    );
    const order = ['Since January', 'Since February', 'In dispute', 'In April', 'No date'];
    expect(html.match(new RegExp(order.join('|'), 'g'))).toEqual(order);
  });

  it('list amounts that are due on the same day by name', async () => {
    const due = { inFavourOf: 'ASSOCIATION', open: amount, standing: 'DUE' };
    const nodes = ['Zewdu', 'Émile', 'Abebe', 'Fana'].map((name, place) => ({
      ...{ ...due, id: name, party: { name }, dueAt: `2026-04-01T0${5 - place}:00:00Z` },
    }));
    const html = await shown(
      visitBy(['TREASURER'], () => ({ accountItems: { nodes, pageInfo: noMore } })),
      'money',
    );
    expect(html.match(/Zewdu|Émile|Abebe|Fana/g)).toEqual(['Abebe', 'Émile', 'Fana', 'Zewdu']);
  });

  it('say that the money of the association is in the bank and in cash', () => {
    const of = { money: amount, receivables: amount, payables: amount };
    const html = renderToString(h(VisitContext.Provider, { value: visitBy([]), children: h(Balance, { of }) }));
    expect(html).toContain('In the bank and in cash');
  });

  it('say what to check if more was paid out than came in', () => {
    const shownWith = (money: object) =>
      renderToString(
        h(VisitContext.Provider, {
          value: visitBy([]),
          children: h(Balance, { of: { money, receivables: amount, payables: amount } as never }),
        }),
      );
    expect(shownWith({ amount: '-0.01', currency: 'ETB' })).toContain('more was paid out than came in');
    expect(shownWith({ amount: '0.00', currency: 'ETB' })).not.toContain('paid out');
  });

  it('say how much money is where by the records, and which correction of it waits for a second person', async () => {
    const transfer = { kind: 'TRANSFER', reason: 'More than recorded', amount: { ...amount, amount: '70.00' } };
    const answer = () => ({
      accountItems: { nodes: [], pageInfo: noMore },
      waiting: { nodes: [transfer], pageInfo: noMore },
      trialBalance: [{ account: 'cash', balance: amount }],
    });
    const text = (await shown(visitBy(['TREASURER'], answer), 'money')).replaceAll(/<[^>]*>/g, '|');
    expect(text).toMatch(
      /in the bank\|+0\.00\|+in cash\|+100\.00\|+in a mobile money account\|+0\.00\|+More than recorded\|+70\.00\|+waits/,
    );
  });

  it('offer no payment again that waits for a second person, however many wait', async () => {
    const party = { __typename: 'Supplier', id: 'supplier_1', name: 'Union' };
    const item = { id: 'item_1', kind: 'INVOICE', party, inFavourOf: 'PARTY', open: amount, action: null, dueAt: null };
    const answer = ({ after }: Asked) => ({
      accountItems: { nodes: [item], pageInfo: noMore },
      me: { toDo: [] },
      waiting: after
        ? { nodes: [{ party, amount }], pageInfo: noMore }
        : { nodes: [], pageInfo: { hasNextPage: true, endCursor: 'next' } },
    });
    expect(await shown(visitBy(['TREASURER'], answer), 'money')).toContain('aits for a second person');
  });

  it('offer the payment of each bill, also of two equal ones from one supplier', async () => {
    const party = { __typename: 'Supplier', id: 'supplier_1', name: 'Union' };
    const bill = { kind: 'INVOICE', party, inFavourOf: 'PARTY', open: amount, action: null, dueAt: null };
    const answer = () => ({
      accountItems: { nodes: ['item_1', 'item_2'].map((id) => ({ ...bill, id })), pageInfo: noMore },
      me: { toDo: [] },
      waiting: { nodes: [{ party, amount, settles: { id: 'item_2' } }], pageInfo: noMore },
    });
    const html = await shown(visitBy(['TREASURER'], answer), 'money');
    expect(html.match(/aits for a second person|value="item_\d"/g)).toEqual([
      'aits for a second person',
      'value="item_1"',
    ]);
  });

  it('tell money that a bill will use from money to pay back', async () => {
    const payment = { kind: 'PAYMENT_IN', inFavourOf: 'PARTY', open: amount, action: null, dueAt: null };
    const nodes = ['Early', 'Late'].map((name) => ({
      ...payment,
      id: name,
      party: { __typename: 'Enterprise', name },
    }));
    const toDo = [{ command: 'enterPayments', subject: { id: 'Late' } }];
    const answer = () => ({ accountItems: { nodes, pageInfo: noMore }, me: { toDo } });
    const html = await shown(visitBy(['TREASURER'], answer), 'money');
    expect(html.match(/To pay|Late|refund|Paid in advance|Early/g)).toEqual([
      ...['To pay', 'Late', 'refund'],
      ...['Paid in advance', 'Early'],
    ]);
  });

  it('say why a deposit can’t be paid back while its joint action is underway', async () => {
    const deposit = { kind: 'DEPOSIT', inFavourOf: 'PARTY', open: amount, action: { title: 'Seed' }, dueAt: null };
    const nodes = ['Supplier', 'Enterprise'].flatMap((__typename) =>
      [true, false].map((isReserved) => ({ ...deposit, id: 'x', isReserved, party: { __typename, name: __typename } })),
    );
    const answer = () => ({ accountItems: { nodes, pageInfo: noMore }, me: { toDo: [] } });
    const html = await shown(visitBy(['TREASURER'], answer), 'money');
    expect(html.match(/Paid in advance|Supplier(?=<)|Enterprise(?=<)|enterPayments|Paid for “Seed”/g)).toEqual([
      ...['Supplier', 'enterPayments', 'Paid in advance', 'Enterprise', 'enterPayments'],
      ...['Enterprise', 'Paid for “Seed”', 'Supplier', 'Paid for “Seed”'],
    ]);
  });

  it('add up what a bank’s list brings in and takes out, and name other currencies', async () => {
    const form = new FormData();
    form.set('rows', 'a list');
    const row = (value: string, direction: string, certainty: string, currency = 'ETB') => ({
      ...{ day: '2026-02-01', text: 'X', reference: 'X', direction, certainty, notRead: [], party: null },
      amount: { amount: value, currency },
      items: certainty === 'SURE' ? [{ id: 'item_1', party: { name: 'Mill' }, open: amount }] : [],
    });
    const bankRows = [row('100.00', 'IN', 'SURE'), row('30.00', 'OUT', 'SURE'), row('7.00', 'IN', 'UNKNOWN', 'USD')];
    const answer = () => ({ bankRows, enterprises: { nodes: [], pageInfo: noMore } });
    const html = await shown(visitBy(['TREASURER'], answer, { form }), 'money', 'bank');
    expect(html).toContain('<b>70.00</b>');
    expect(html).toContain('7.00 USD');
  });

  it('show whoever confirms a payment which way the money goes', async () => {
    const payment = { id: 'proposal_1', kind: 'PAYMENT', proposedAt: '2026-02-01T08:00:00Z', reference: 'X', amount };
    const terms = [{ field: 'direction', value: 'OUT' }];
    const answer = () => ({ proposals: [{ ...payment, terms }] });
    expect(await shown(visitBy(['TREASURER'], answer), 'money', 'confirm')).toContain('−100.00');
  });

  it.each([
    ['en', 'BANK', '−100.00 in the bank, +100.00 in cash'],
    ['es', 'BANK', '−100,00 en el banco, +100,00 en efectivo'],
    ['fr', 'BANK', '−100,00 en banque, +100,00 en espèces'],
    // Money that was not recorded before adds to the reserve as well.
    ['en', 'RESERVE', '+100.00 in the reserve, +100.00 in cash'],
  ])('show whoever confirms a transfer what it changes in both accounts: %s, %s', async (language, from, changes) => {
    const terms = Object.entries({ kind: 'TRANSFER', from, to: 'CASH' }).map(([field, value]) => ({ field, value }));
    const proposals = [{ id: 'proposal_1', kind: 'PAYMENT', proposedAt: '2026-02-01T08:00:00Z', amount, terms }];
    const t = translatorFor(language);
    const format = new Formatter(language, 'UTC', '2026-03-01T08:00:00Z');
    expect(
      await shown(
        visitBy(['TREASURER'], () => ({ proposals }), { t, format }),
        'money',
        'confirm',
      ),
    ).toContain(changes);
  });

  it('return a deposit from the party’s credit, and not as the payment of a debt', () => {
    const party = { __typename: 'Supplier', id: 'supplier_1', name: 'Buyer' };
    const formFor = (kind: string) => {
      const item = { id: 'item_1', kind, inFavourOf: 'PARTY', party, action: null, open: amount };
      return renderToString(h(VisitContext.Provider, { value: visitBy(['TREASURER']) }, h(Pay, { item })));
    };
    expect(['DEPOSIT', 'INVOICE'].map((kind) => formFor(kind).includes('obligationId'))).toEqual([false, true]);
  });
});

describe('The page for a member’s money', () => {
  const firm = { id: 'enterprise_1', name: 'Mill' };
  const etb = (amount: string) => ({ amount, currency: 'ETB' });

  it('shows only what this firm owes, and not another firm for which the same person acts', async () => {
    const bill = (id: string, amount: string) => ({
      ...{ id, party: { id }, open: etb(amount), dispute: null, book: { id: 'consortium_1' } },
      ...{ dueAt: '2026-03-09T00:00:00Z', standing: 'DUE' },
    });
    const answer = () => ({ myObligations: [bill('enterprise_2', '77.00'), bill(firm.id, '55.00')] });
    const html = await shown(visitBy([], answer, { firm }), 'money');
    expect([html.includes('55.00'), html.includes('77.00')]).toEqual([true, false]);
  });

  it('shows the present balance and the lines of the last year, the latest first', async () => {
    const line = (at: string, amount: string, balance: string) => ({
      ...{
        at: '2026-02-01T08:00:00.000Z',
        datedAt: `${at}T08:00:00.000Z`,
        kind: 'PAYMENT_IN',
        item: null,
        action: null,
      },
      ...{ amount: etb(amount), balance: etb(balance) },
    });
    const nodes = [line('2026-02-01', '-7.00', '-18.00'), line('2026-01-01', '-8.00', '-11.00')];
    const answer = () => ({ memberStatement: { nodes: [...nodes, line('2024-01-01', '-3.00', '-3.00')] } });
    const html = await shown(visitBy([], answer, { firm }), 'money');
    expect(html.match(/18\.00|[78]\.00|3\.00/g)).toEqual(['18.00', '7.00', '18.00', '8.00']);
    expect(html.match(/\w+ 1 \(recorded [^)]+\)/g)).toEqual(['January 1 (recorded February 1)']);
  });
});
