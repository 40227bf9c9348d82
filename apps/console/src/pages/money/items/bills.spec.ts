import { noMore, shown, visitBy } from '../../../shown-pages.fixture';
import { item, opened, treasurerWith } from '../books.fixture';

const amount = { amount: '100.00', currency: 'ETB' };
const firm = { id: 'enterprise_1', name: 'Mill' };

describe('The purpose of a bill', () => {
  it('is shown in the lists "To receive" and "To pay"', async () => {
    const bills = ['12', '13'].map((invoiceNumber) =>
      item({ action: { title: 'Seed' }, invoiceNumber, dueAt: '2026-04-01T00:00:00Z' }),
    );
    for (const tab of ['receive', 'pay'])
      expect((await opened(treasurerWith(bills), tab)).text.match(/Seed, Invoice \d+ Due \w+ \d+/g)).toEqual([
        'Seed, Invoice 12 Due Mar 31',
        'Seed, Invoice 13 Due Mar 31',
      ]);
  });

  it('is shown for each bill that a row of a bank statement may pay', async () => {
    const form = new FormData();
    form.set('text', '2026-02-01;X;+100.00');
    const items = ['12', '13'].map((invoiceNumber) => ({
      ...{ id: invoiceNumber, party: { name: 'Mill' }, open: amount },
      ...{ action: { title: 'Seed' }, invoiceNumber },
    }));
    const row = {
      day: '2026-02-01',
      text: 'X',
      reference: 'X',
      direction: 'IN',
      certainty: 'CHOOSE',
      doubts: [],
      parts: [],
      recordedParts: [],
      notRead: [],
    };
    const bankRows = [{ ...row, party: null, amount, items }];
    const answer = () => ({ bankRows, enterprises: { nodes: [], pageInfo: noMore } });
    const html = await shown(visitBy(['TREASURER'], answer, { form }), 'money', 'bank');
    expect(html.match(/100\.00, Seed, Invoice \d+/g)).toEqual(['100.00, Seed, Invoice 12', '100.00, Seed, Invoice 13']);
  });

  it('is shown as the day and time of the booking if the bill is for the use of a shared asset', async () => {
    const action = { title: 'Press', timeZone: 'Africa/Addis_Ababa' };
    const at = '2026-02-09T08:00:00Z';
    const use = { kind: 'CHARGE', amount, balance: amount, action, at, datedAt: at };
    const nodes = ['06', '10'].map((hour) => {
      const booking = { start: `2026-02-05T${hour}:00:00Z`, end: `2026-02-05T${hour}:30:00Z` };
      return { ...use, item: { id: hour, paidAt: null, isPrepayment: false, invoiceNumber: null, booking } };
    });
    const html = await shown(
      visitBy([], () => ({ memberStatement: { nodes, pageInfo: noMore } }), { firm }),
      'money',
    );
    expect(html.match(/Press, [^<]+/g)).toEqual([
      'Press, February 5, 9:00 AM – 9:30 AM',
      'Press, February 5, 1:00 PM – 1:30 PM',
    ]);
  });

  it('is shown on the member’s money page', async () => {
    const bills = ['12', '13'].map((invoiceNumber) => ({
      ...{ id: invoiceNumber, party: firm, open: amount, dispute: null, book: null, standing: 'DUE' },
      ...{ action: { title: 'Seed' }, invoiceNumber, dueAt: '2026-03-09T00:00:00Z' },
    }));
    const who = {
      me: { roles: [] },
      association: {
        currency: 'ETB',
        paymentAccount: { number: '1000', confirmedAt: '2026-01-01T00:00:00Z', before: null },
      },
    };
    const html = await shown(
      visitBy([], () => ({ enterprise: { bills, amountsToPay: [{ amount, owed: { open: amount }, book: null }] } }), {
        firm,
        who,
      }),
      'money',
    );
    expect(html.match(/(Actions for )?Seed, Invoice \d+/g)).toEqual([
      'Seed, Invoice 12',
      'Actions for Seed, Invoice 12',
      'Seed, Invoice 13',
      'Actions for Seed, Invoice 13',
    ]);
  });
});
