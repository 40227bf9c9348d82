import { etb, item, opened, page, treasurerWith } from '../books.fixture';

const action = { __typename: 'SharedAsset', id: 'asset_1', title: 'Table' };
const cost = (id: string, amount: string) =>
  item({ id, kind: 'ADVANCED', party: null, action, inFavourOf: 'PARTY', amount: etb(amount), open: etb(amount) });
const purposes = [
  { id: 'cost_1', category: 'ENERGY' },
  { id: 'cost_2', category: 'MAINTENANCE' },
];

const toPay = (waiting: readonly object[] = [], query = '') => {
  const costs = [cost('cost_1', '24.00'), cost('cost_2', '60.00'), cost('run_1', '5.00')];
  return opened(
    treasurerWith(costs, { node: { costs: page(purposes), fundings: [] }, waiting: page(waiting) }, query),
    'pay',
  );
};

it('A grant without an account is shown with its grantor', async () => {
  const node = { fundings: [{ grants: [{ id: 'grant_1', grantor: 'Ministry' }] }] };
  const { text } = await opened(treasurerWith([item({ id: 'grant_1', party: null, action })], { node }), 'receive');
  expect(text).toContain('Table grant from Ministry 100.00');
});

describe('A cost that was recorded without a supplier', () => {
  it('is shown with its purpose, if that is known, and says that no payee was named', async () => {
    expect((await toPay()).text.match(/Table .*?named [\d.]+/g)).toEqual([
      'Table Power and fuel, no payee named 24.00',
      'Table Upkeep and repair, no payee named 60.00',
      'Table no payee named 5.00',
    ]);
  });

  it('is still shown with its purpose while its payment waits for approval', async () => {
    const { text } = await toPay([{ settles: { id: 'cost_1' }, furtherBills: [] }]);
    expect(text).toContain('Table Power and fuel, no payee named Waiting for approval');
  });

  it('is downloaded with its purpose and currency, and with an empty column for the party', async () => {
    const { head, rows } = (await toPay([], '?download=csv')).sheet!;
    const columns = ['Member or supplier', 'For', 'Outstanding', 'Currency'].map((name) => head.indexOf(name));
    expect(rows.map((row) => columns.map((place) => row[place]))).toEqual([
      ['', 'Table, Power and fuel, no payee named', { amount: '24.00' }, 'ETB'],
      ['', 'Table, Upkeep and repair, no payee named', { amount: '60.00' }, 'ETB'],
      ['', 'Table, no payee named', { amount: '5.00' }, 'ETB'],
    ]);
  });
});
