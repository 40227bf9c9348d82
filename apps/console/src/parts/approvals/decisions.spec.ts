import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { VisitContext } from '../../visit';
import { valueInWords } from './change-words';
import { ChangesInBrief } from './changes';
import { getAction, ProposalsToDecide, proposalsAbout } from './decisions';
import { shown, visitBy } from '../../shown-pages.fixture';

type Proposal = Parameters<typeof getAction>[0];

const proposal = (kind: Proposal['kind'], about: object): Proposal =>
  ({ purchase: null, sale: null, consortium: null, asset: null, campaign: null, mark: null, kind, ...about }) as never;

describe('The joint action of a proposal', () => {
  it.each([
    ['a campaign', proposal('BUDGET', { campaign: { id: 'it' }, subject: { id: 'budget_1' } })],
    ['a quality mark', proposal('MARK', { mark: { id: 'it' }, subject: { id: 'enterprise_1' } })],
    ['a dispute', proposal('DISPUTE', { subject: { id: 'it' } })],
  ])('is found if the proposal is about %s', (_what, waitingProposal) => {
    expect(getAction(waitingProposal)).toEqual({ id: 'it' });
    expect(proposalsAbout('it', [waitingProposal])).toEqual([waitingProposal]);
  });

  it('is absent if the proposal is about a person', () => {
    expect(getAction(proposal('ROLE', { subject: { id: 'person_1' } }))).toBeFalsy();
  });
});

type Value = NonNullable<Proposal['changes']>[number]['after'][number];
const value = (type: Value['type'], content: object, field = '') => ({
  field,
  label: field,
  type,
  text: null,
  ...content,
});
const birr = (amount: string, field?: string) => value('MONEY', { money: { amount, currency: 'ETB' } }, field);
const change = (field: string, after: object[], before: object[] = []) => {
  const named = (values: object[]) => values.map((part) => ({ ...part, field: (part as Value).field || field }));
  return { field, label: 'A field of tomorrow', after: named(after), before: named(before) };
};
const waiting = (kind: Proposal['kind'], changes: object[] | null) =>
  proposal(kind, { proposedAt: '2026-01-06T08:00:00Z', person: { name: 'Saba' }, changes });
const textOf = (html: string): string =>
  html

    .replaceAll('</div>', '|')
    .replaceAll(/<[^>]*>/g, '');

function page(...proposals: Proposal[]): string {
  const visit = visitBy([]);
  return textOf(
    renderToString(h(VisitContext.Provider, { value: visit, children: h(ProposalsToDecide, { all: proposals }) })),
  );
}

describe('The approver of a proposal', () => {
  it('sees every change in words, with the value that it replaces', () => {
    const text = page(
      waiting('RULES', [
        change('costLimit', [birr('5000.00')], [birr('1000.00')]),
        change('invoiceTolerance', [value('SHARE', { text: '0.025' })]),
        change('scopes', [value('CODE', { text: 'COMMIT' }), value('CODE', { text: 'VOTE' })]),
        change('lines', [value('CODE', { text: 'FREIGHT' }, 'kind'), birr('30.00', 'amount')]),
        change('end', [], [value('TIME', { at: '2026-01-05T14:00:00Z' })]),
        change('number', [value('TEXT', { text: '1000' })]),
        change('name', [value('TEXT', {})]),
        change('unknownToPages', [value('FLAG', { text: 'true' })]),
      ]),
    );
    for (const line of [
      'Costs without a second person, up to 1,000.00 ETB|Proposed 5,000.00 ETB',
      'Invoices may exceed the agreed sum by 2.5%',
      'Permissions orders, votes',
      'Until January 5, 2:00 PM|Proposed none',
      'Number 1000',
      'Name (name erased)',
      'A field of tomorrow yes',
    ])
      expect(text).toContain(`|${line}|`);
    expect(text).toMatch(/TypeAmount\s*freight30\.00\sETB/);
  });

  it('sees a removed row with its former values and a single label "Removed"', () => {
    const row = (code: string) => [value('TEXT', { text: code }, 'code'), birr('5.00', 'amount')];
    const text = page(waiting('RULES', [change('lines', row('F1')), change('lines', [], row('S1'))]));
    expect(text).toMatch(/S1 Removed\s*5\.00 ETB/);
  });

  it('sees by how much an invoice exceeds the agreed prices, and each article’s agreed price', () => {
    const line = (price: string) => [
      value('TEXT', { text: 'F1' }, 'article'),
      value('NUMBER', { text: '7' }, 'quantity'),
      birr(price, 'unitPrice'),
      value('TEXT', { text: 'Flour' }, 'name'),
      value('TEXT', { text: 'bag' }, 'unit'),
    ];
    const sums = Object.entries({ agreed: '700.00', invoiced: '770.00', difference: '70.00' });
    const text = page(
      waiting('INVOICE', [
        change('supplierId', [value('REFERENCE', { text: 'Mill' })]),
        change('lines', line('110.00'), line('100.00')),
        change('grounds', [value('CODE', { text: 'ABOVE_AGREED' })]),
        ...sums.map(([field, amount]) => change(field, [birr(amount)])),
      ]),
    );
    expect(text).toContain('Pay Mill 70.00 ETB more than agreed?');
    expect(text).toContain('The invoice is above the agreed prices.');
    expect(text).toContain('Flour7 bags110.00 ETB (agreed: 100.00 ETB)');
  });

  it('sees a payment’s kind, direction and account as one label, such as "Received in cash"', () => {
    const codes = Object.entries({ kind: 'PAYMENT', direction: 'IN', through: 'CASH' });
    const changes = codes.map(([field, text]) => change(field, [value('CODE', { text })]));
    expect(page(waiting('PAYMENT', changes))).toContain('|Entry Received in cash|');
  });

  it('sees dates at midnight without a time, and a deadline at midnight as the day before', () => {
    const midnight = [value('TIME', { at: '2026-01-05T00:00:00Z' })];
    const text = page(waiting('INVOICE', [change('invoicedAt', midnight), change('expiresAt', midnight)]));
    expect(text).toContain('|Invoice date January 5|Valid until January 4|');
  });

  it('sees every row of a long list, each cell beside the value that it replaces', () => {
    const row = (place: number, amount: string) => [
      value('TEXT', { text: `A${place}` }, 'article'),
      birr(amount, 'amount'),
    ];
    const rows = Array.from({ length: 70 }, (_, place) => change('lines', row(place, '6.00'), row(place, '5.00')));
    expect(page(waiting('INVOICE', rows)).match(/A\d+6.00 ETB \(before: 5.00 ETB\)/g)).toHaveLength(70);
  });

  it('sees the changes of each answer in a list of answers that were entered from paper', () => {
    const answer = waiting('WORD', [change('bill', [birr('400.00')], [birr('800.00')])]);
    const [list] = page(answer, { ...answer, id: 'another' }).split('Approve selected');
    expect(list!.match(/Bill: 400.00 ETB \(before: 800.00 ETB\)/g)).toHaveLength(2);
  });

  it('sees the phone number and the e-mail address of a person who is proposed for a role', async () => {
    const contacts = { phone: '+251911000001', email: 'almaz@example.org' };
    const role = waiting(
      'ROLE',
      Object.entries(contacts).map(([field, text]) => change(field, [value('TEXT', { text })])),
    );
    const answer = () => ({ proposals: [role] });
    expect(textOf(await shown(visitBy(['TREASURER'], answer), 'tasks'))).toContain(
      'Phone number +251911000001|E-mail address almaz@example.org|',
    );
  });

  it.each([
    [2, 2, 'You have 2 approvals'],
    [200, 400, 'You have at least 400 approvals'],
  ])('is shown %i of %i waiting proposals under the heading “%s”', async (length, open, heading) => {
    const one = { ...waiting('MANDATE', []), samePaper: { total: open, open } };
    const answer = () => ({ proposals: Array.from({ length }, (_, n) => ({ ...one, id: `proposal_${n}` })) });
    const html = await shown(visitBy(['TREASURER'], answer), 'tasks');
    expect(/You have .*? approvals/.exec(html)?.[0]).toBe(heading);
  });

  describe('who has many requests', () => {
    const proposals = Array.from({ length: 30 }, (_, index) => ({
      ...waiting('RULES', [change('costLimit', [birr(`${100 + index}.00`)])]),
      id: `proposal_${index}`,
    }));
    const tasks = (more = {}) =>
      shown(
        visitBy(['TREASURER'], () => ({ proposals }), more),
        'tasks',
      );
    const cardsIn = (html: string) => html.match(/(?<=approval" id="proposal_)\d+/g);

    it('gets three cards on Tasks, and a link to each further request', async () => {
      const html = await tasks();
      expect(cardsIn(html)).toEqual(['0', '1', '2']);
      expect(html.match(/\?request=proposal_/g)).toHaveLength(27);
    });

    it('sees the chosen request first, with its changes', async () => {
      const html = await tasks({ address: new URL('http://localhost/village/tasks?request=proposal_17') });
      expect(cardsIn(html)).toEqual(['17', '0', '1']);
      expect(html).toContain('117.00');
    });

    it('gets one card and three lines on a joint action’s page, with the number of further requests', () => {
      const text = page(...proposals);
      expect(text.match(/Reject…/g)).toHaveLength(1);
      expect(text.match(/From /g)).toHaveLength(4);
      expect(text).toContain('More to approve 29');
    });
  });

  it('sees the terms that change, are new or end, and not those that stay', () => {
    const text = page(
      waiting('AWARD', [
        change('terms.freight', [birr('40.00')], [birr('30.00')]),
        change('terms.ceiling', [birr('900.00')], [birr('900.00')]),
        change('terms.minimumOrder', [birr('50.00')]),
        change('terms.freeFrom', [], [birr('700.00')]),
      ]),
    );
    expect(text).toMatch(/30.00 ETB.*40.00 ETB.*700.00 ETB.*50.00 ETB.*All other terms stay as they are/);
    expect(text).not.toContain('900.00');
  });

  it('reads "You can’t see the details" if the API withholds the proposed changes', () => {
    expect(page(waiting('RULES', null))).toContain('You can’t see the details.');
  });
});

it('The summary of an invoice that awaits approval shows the agreed price of each line that differs from it', () => {
  const line = (name: string, price: string) => [value('TEXT', { text: name }, 'article'), birr(price, 'unitPrice')];
  const tax = value('SHARE', { text: '0.15' }, 'taxRate');
  const changes = [
    change('lines', [...line('Rice', '10.00'), tax], line('Rice', '10.00')),
    change('lines', [...line('Oil', '9.00'), tax], line('Oil', '7.00')),
    change('agreed', [birr('17.00')]),
    change('grounds', [value('CODE', { text: 'ABOVE_AGREED' })]),
  ];
  const children = h(ChangesInBrief, { of: { changes } as never });
  const [rice, oil, , reason] = textOf(
    renderToString(h(VisitContext.Provider, { value: visitBy([]), children })),
  ).split('|');
  expect(rice).toMatch(/^Rice[^(]*$/);
  expect(oil).toMatch(/9\.00.*\(agreed: [^,]*7\.00[^,]*\)$/);
  expect(reason).toBe('The invoice is above the agreed prices.');
});

it('A role that loses its limit to one cluster is shown as holding in all clusters', () => {
  const changes = [change('clusterIds', [], [value('REFERENCE', { text: 'Pressers' })])];
  const children = h(ChangesInBrief, { of: { changes } as never });
  const html = renderToString(h(VisitContext.Provider, { value: visitBy([]), children }));
  expect(textOf(html)).toMatch(/All clusters.*before: Pressers/);
});

it.each(['taxRate', 'terms.deliveryTolerance', 'rules.associationFee'])('The number in %s is a percentage', (field) => {
  expect(valueInWords(visitBy([]), value('NUMBER', { text: '0.15' }, field) as never)).toMatch(/^15\s?%$/);
});
