import { pages } from '..';
import { noMore, shown, visitBy } from '../shown-pages.fixture';

const action = { __typename: 'SharedAsset', id: 'asset_1', title: 'Table' };
const cost = (id: string, amount: string) => ({
  ...{ id, kind: 'INVOICE', party: null, action, inFavourOf: 'PARTY', dueAt: null },
  open: { amount, currency: 'USD' },
});
const costs = [
  { id: 'cost_1', category: 'ENERGY' },
  { id: 'cost_2', category: 'MAINTENANCE' },
];

const treasurer = (waiting: readonly object[] = []) =>
  visitBy(['TREASURER'], () => ({
    accountItems: {
      nodes: [cost('cost_1', '24.00'), cost('cost_2', '60.00'), cost('run_1', '5.00')],
      pageInfo: noMore,
    },
    sharedAsset: { costs: { nodes: costs, pageInfo: noMore } },
    waiting: { nodes: waiting, pageInfo: noMore },
    me: { toDo: [] },
  }));
const textOf = async (visit: ReturnType<typeof treasurer>) =>
  (await shown(visit, 'money')).replaceAll(/(<[^>]*>|\s)+/g, ' ');

it('A grant without an account is shown with its grantor', async () => {
  const grant = { ...cost('grant_1', '500.00'), kind: 'CHARGE', inFavourOf: 'ASSOCIATION' };
  const visit = visitBy(['TREASURER'], () => ({
    accountItems: { nodes: [grant], pageInfo: noMore },
    node: { fundings: [{ grants: [{ id: 'grant_1', grantor: 'Ministry' }] }] },
    waiting: { nodes: [], pageInfo: noMore },
  }));
  expect(await textOf(visit)).toContain('Table 500.00 grant from Ministry');
});

describe('A cost that was recorded without a supplier', () => {
  it('is shown with its purpose, if that is known, and says that no payee was named', async () => {
    expect((await textOf(treasurer())).match(/Table .*?named/g)).toEqual([
      'Table 24.00 Power and fuel, no payee named',
      'Table 60.00 Upkeep and repair, no payee named',
      'Table 5.00 no payee named',
    ]);
  });

  it('keeps its name while its payment waits for a second person', async () => {
    const text = await textOf(treasurer([{ settles: { id: 'cost_1' } }]));
    expect(text).toMatch(/Table 24\.00 Power and fuel, no payee named, waits/i);
  });

  it('has a name in a spreadsheet', async () => {
    expect((await pages['money']!(treasurer()))?.table?.rows.map(([name]) => name)).toEqual([
      'Table, Power and fuel, no payee named',
      'Table, Upkeep and repair, no payee named',
      'Table, no payee named',
    ]);
  });
});
