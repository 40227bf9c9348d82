import { translatorFor } from '@jointly/languages';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { formatterFor } from '../../texts/formatter.fixture';
import { VisitContext } from '../../visit';
import { NegativeBalance } from '../../parts/money/balance';
import { noMore, shown, visitBy } from '../../shown-pages.fixture';

/** The changes of a proposal whose new values are these codes. */
const changesTo = (codes: Readonly<Record<string, string>>) =>
  Object.entries(codes).map(([field, text]) => ({ field, before: [], after: [{ field, type: 'CODE', text }] }));

describe('The money pages', () => {
  const amount = { amount: '100.00', currency: 'ETB' };

  it('link to a supplier’s statement, where a wrong payment can be reversed', async () => {
    const suppliers = { nodes: [{ id: 'supplier_1', name: 'Union', status: 'ACTIVE' }], pageInfo: noMore };
    const treasurer = visitBy(['TREASURER'], () => ({
      suppliers,
    }));
    expect(await shown(treasurer, 'people', 'suppliers')).toContain('<a href="print/statement/supplier_1">Union</a>');
  });

  it('show the approver of a cash entry what the member owes, and the reason for a reversal', async () => {
    const proposal = {
      kind: 'PAYMENT',
      proposedAt: '2026-02-01T08:00:00Z',
      enterprise: { name: 'Mill', owed: { open: { ...amount, amount: '30.50' } } },
    };
    const changes = [{ field: 'reason', before: [], after: [{ field: 'reason', type: 'TEXT', text: 'It was 10.' }] }];
    const proposals = [
      { ...proposal, id: 'proposal_item_1', amount, changes: changesTo({ kind: 'PAYMENT', direction: 'IN' }) },
      { ...proposal, id: 'proposal_item_2', amount, changes: [...changesTo({ kind: 'REVERSAL' }), ...changes] },
    ];
    const html = await shown(
      visitBy(['TREASURER'], () => ({ proposals })),
      'money',
      'confirm',
    );
    expect(html).toContain('<div>Reversal</div>');
    expect(html.match(/Owes 30\.50|69\.50 more|It was 10\./g)).toEqual(['Owes 30.50', '69.50 more', 'It was 10.']);
  });

  it('show a hint if the balance of money is negative', () => {
    const shownWith = (money: object) =>
      renderToString(
        h(VisitContext.Provider, {
          value: visitBy([]),
          children: h(NegativeBalance, { of: money as never }),
        }),
      );
    expect(shownWith({ amount: '-0.01', currency: 'ETB' })).toContain('more paid out than came in');
    expect(shownWith({ amount: '0.00', currency: 'ETB' })).not.toContain('paid out');
  });

  it('show the net total of an imported bank statement separately for each currency', async () => {
    const form = new FormData();
    form.set('text', '2026-02-01;X;100.00\n2026-02-01;X;-30.00\n2026-02-01;X;7.00 USD');
    form.set('said', JSON.stringify({ 'column.A': 'day', 'column.B': 'text', 'column.C': 'amount' }));
    const row = (value: string, direction: string, certainty: string, currency = 'ETB') => ({
      ...{
        day: '2026-02-01',
        text: 'X',
        reference: 'X',
        direction,
        certainty,
        notRead: [],
        doubts: [],
        parts: [],
        recordedParts: [],
        party: null,
      },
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
    const changes = changesTo({ kind: 'PAYMENT', direction: 'OUT' });
    const answer = () => ({ proposals: [{ ...payment, changes }] });
    expect(await shown(visitBy(['TREASURER'], answer), 'money', 'confirm')).toContain('−100.00');
  });

  it.each([
    ['en', 'BANK', '−100.00 in the bank, +100.00 in cash'],
    ['es', 'BANK', '−100,00 en el banco, +100,00 en efectivo'],
    ['fr', 'BANK', '−100,00 en banque, +100,00 en espèces'],
    // Money that was not recorded before adds to the reserve as well.
    ['en', 'RESERVE', '+100.00 in the reserve, +100.00 in cash'],
  ])('show whoever confirms a transfer what it changes in both accounts: %s, %s', async (language, from, expected) => {
    const changes = changesTo({ kind: 'TRANSFER', from, to: 'CASH' });
    const proposals = [{ id: 'proposal_1', kind: 'PAYMENT', proposedAt: '2026-02-01T08:00:00Z', amount, changes }];
    const t = translatorFor(language);
    const format = formatterFor(language, 'UTC', '2026-03-01T08:00:00Z');
    expect(
      await shown(
        visitBy(['TREASURER'], () => ({ proposals }), { t, format }),
        'money',
        'confirm',
      ),
    ).toContain(expected);
  });
});

describe('The page for a member’s money', () => {
  const firm = { id: 'enterprise_1', name: 'Mill' };
  const etb = (amount: string) => ({ amount, currency: 'ETB' });

  it.each([
    ['Almaz', []],
    ['Hawi', [{ office: 'TREASURER', person: { name: 'Hawi' } }]],
  ])('shows debts to a consortium apart, and sends the member to %s', async (name, officers) => {
    const toPay = (amount: string, book: object | null) => ({ amount: etb(amount), owed: { open: etb(amount) }, book });
    const answer = () => ({
      association: { roles: [{ role: 'COORDINATOR', person: { name: 'Almaz' } }] },
      enterprise: {
        amountsToPay: [toPay('55.00', null), toPay('500.00', { id: 'consortium_1', title: 'REOP', officers })],
      },
    });
    const html = await shown(visitBy([], answer, { firm }), 'money');
    expect(html).toMatch(/You owe[^]*55\.00[^]*You owe[^]*REOP[^]*500\.00/);
    expect(html).toContain(`Ask ${name} where to pay.`);
  });

  it('names the first due day and a reported payment, until all the money has arrived', async () => {
    const dueAt = '2099-02-05T00:00:00Z';
    const bills = [
      { id: 'a', open: etb('60.00'), dueAt, paymentNotice: { status: 'OPEN', amount: etb('60.00') } },
      { id: 'b', open: etb('40.00'), dueAt: '2099-02-15T00:00:00Z' },
    ];
    const show = (amount: string, entered: string) => {
      const amountsToPay = [{ amount: etb(amount), entered: etb(entered), owed: { open: etb('100.00') }, dueAt }];
      return shown(
        visitBy([], () => ({ enterprise: { bills, amountsToPay } }), { firm }),
        'money',
      );
    };
    expect(await show('100.00', '0.00')).toMatch(/First bill due[^]*You reported 60\.00 as paid[^]*I have paid/);
    const arrived = await show('0.00', '100.00');
    expect(arrived).toContain('has arrived and is being checked');
    expect(arrived).not.toMatch(/You owe|I have paid/);
  });

  it('shows a credit with the association while a consortium’s bill is open', async () => {
    const bills = [{ id: 'item_1', open: etb('500.00'), book: { id: 'consortium_1' } }];
    const answer = () => ({ enterprise: { bills, owed: { credit: etb('80.00') } } });
    expect(await shown(visitBy([], answer, { firm }), 'money')).toMatch(/You have a credit of \D*80/);
  });

  it('shows the present credit and the lines, the latest first', async () => {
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
    const answer = () => ({
      enterprise: { owed: { credit: etb('18.00') } },
      memberStatement: { nodes, pageInfo: noMore },
    });
    const html = await shown(visitBy([], answer, { firm }), 'money');
    expect(html.match(/18\.00|[78]\.00/g)).toEqual(['18.00', '7.00', '18.00', '8.00']);
    expect(html.match(/\w+ 1 \(booked [^)]+\)/g)).toEqual(['January 1 (booked February 1)']);
  });
});
