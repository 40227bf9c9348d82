import { noMore, shown, visitBy, downloaded } from '../../shown-pages.fixture';

/** The savings on one basis. Each joint action has its title, and its amounts alone, together and the difference. */
function savings(basis: string, actions: readonly (readonly string[])[], { currency = 'USD', kind = 'HARD' } = {}) {
  const byAction = actions.map(([title, ...amounts]) => {
    const [baselineCost, jointCost, saving] = amounts.map((amount) => ({ amount, currency }));
    const action = { __typename: 'Campaign', id: title, title };
    return { action, members: 2, rate: null, baselineCost, jointCost, saving };
  });
  const saving = { amount: actions.reduce((sum, one) => sum + Number(one[3]), 0).toFixed(2), currency };
  return {
    basis,
    class: kind,
    members: 2,
    rate: '0.22',
    saving,
    byAction,
    byMember: [],
    byMonth: [{ amount: '250' }, { amount: '960.10' }],
  };
}

const buying = savings('STANDALONE', [
  ['Fair', '5400.00', '4200.00', '1200.00'],
  ['Cloth', '100.10', '90.00', '10.10'],
]);
const table = savings('HIRE_RATE', [['Table', '376.20', '153.90', '222.30']]);
const owning = savings('OWN_OWNERSHIP', [['Table', '999.00', '153.90', '845.10']], { kind: 'SOFT' });
const cocoa = savings('GATE_PRICE', [['Cocoa', '224184.00', '270508.00', '46324.00']]);

/** A treasurer on 1 March 2026, in an association that was founded on 10 June 2024. */
function visitWith(all: readonly object[], search = '', onAsked = (_asked: object): unknown => undefined) {
  const months = ['2026-02-01T00:00:00Z', '2026-03-01T00:00:00Z'].map((endsAt) => ({ endsAt }));
  const results = { months, savings: all, hardShare: '0.756', funnel: { invited: 0 }, kept: { n: 0 } };
  const clusters = { nodes: ['north', 'south'].map((id) => ({ id, name: id })) };
  const association = { foundedAt: '2024-06-10T09:00:00Z' };
  const answer = (asked: object) => {
    if ('clusterId' in asked) onAsked(asked);
    return { results, association, clusters, accountItems: { nodes: [], pageInfo: noMore } };
  };
  return visitBy(['TREASURER'], answer, { address: new URL(`http://localhost/village/results${search}`) });
}
const textOf = async (visit: ReturnType<typeof visitWith>) =>
  (await shown(visit, 'results')).replaceAll(/(<[^>]*>|\s)+/g, ' ');
const textWith = (...all: object[]) => textOf(visitWith(all));

describe('The results page', () => {
  it('shows a total for each basis of comparison, which is the sum of its rows', async () => {
    const text = await textWith(buying, table, owning);
    expect(text).toMatch(
      /1,210\.10 USD Compared with buying alone.* Fair .* Cloth .* Total 5,500\.10 4,290\.00 1,210\.10/,
    );
    expect(text).toMatch(/222\.30 USD Compared with hiring.* Table .* Total 376\.20 153\.90 222\.30/);
    expect(text).not.toContain('845.10');
  });

  it('adds up proven savings and gains in the association’s currency, and names the rest beside them', async () => {
    const who = { me: { roles: ['TREASURER'] }, association: { currency: 'USD' } };
    const text = await textOf({ ...visitWith([buying, table, cocoa, owning]), who } as ReturnType<typeof visitWith>);
    expect(text).toMatch(
      /Saved and gained in all 47,756\.40 USD .* 845\.10 USD · Compared with owning one alone · not in/,
    );
  });

  it('explains the separate totals only if there are several bases', async () => {
    expect(await textWith(buying, table)).toContain('has its own total');
    expect(await textWith(buying)).not.toContain('has its own total');
  });

  it('says how many joint actions are left out for lack of proof, and what share has proof', async () => {
    const round = savings('BENCHMARK', [['Round', '30.00', '20.00', '10.00']], { kind: 'SOFT' });
    expect(await textWith(buying, table, owning, round)).toMatch(
      /1 joint action is not counted here.* With a proven price 75%/,
    );
  });

  it('shows the savings of each month', async () => {
    expect(await textWith(buying)).toContain('Jan 250 Feb 960.1');
  });

  it('calls the gain of a sale "extra income", and not a saving', async () => {
    const text = await textWith(cocoa);
    expect(text).toMatch(
      /Gained by selling together 46,324\.00 .* Income alone \(USD\) Income together \(USD\) Extra income/,
    );
    expect(text).not.toContain('Saved');
  });

  it('is downloaded with the basis and the currency of each row', async () => {
    const amounts = ['376.20', '153.90', '222.30', '0.00'].map((amount) => ({ amount }));
    expect((await downloaded(visitWith([table]), 'results'))?.rows).toEqual([
      ['Table', ...amounts, 'USD', 'Compared with hiring elsewhere'],
    ]);
  });

  it('has the heading "Saved or gained" in a download that includes a sale', async () => {
    const headWith = async (...all: object[]) => (await downloaded(visitWith(all), 'results'))?.head[3];
    expect([await headWith(buying), await headWith(buying, cocoa)]).toEqual(['Saved', 'Saved or gained']);
  });

  it.each([
    ['', '2025-04-01', '2026-03-02', null],
    ['?from=2025-01-01&until=2025-12-31&cluster=south', '2025-01-01', '2026-01-01', 'south'],
    ['?from=1900-01-01&until=2099-01-01&cluster=nowhere', '2024-06-10', '2026-03-02', null],
  ])('at "%s" asks the API for the period from %s until before %s', async (search, start, end, clusterId) => {
    const asked = jest.fn();
    await textOf(visitWith([buying], search, asked));
    expect(asked.mock.calls).toEqual([[{ start: `${start}T00:00:00.000Z`, end: `${end}T00:00:00.000Z`, clusterId }]]);
  });

  it('asks for other dates if the last day is before the first', async () => {
    expect(await textOf(visitWith([buying], '?from=2025-05-01&until=2025-04-01'))).toContain('Choose other dates.');
  });
});
