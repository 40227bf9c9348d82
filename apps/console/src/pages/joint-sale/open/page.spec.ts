import { noMore, shown, visitBy } from '../../../shown-pages.fixture';
import { loadPastSale } from './past-sale';

function showNewSale(...suppliers: object[]) {
  const answer = () => ({
    association: { currency: 'ETB' },
    clusters: { nodes: [], pageInfo: noMore },
    suppliers: { nodes: suppliers, pageInfo: noMore },
  });
  return shown(visitBy(['COORDINATOR'], answer), 'sales', 'new');
}

it('A new sale does not take the only supplier as its buyer unasked', async () => {
  const page = await showNewSale({ id: 'supplier_1', name: 'Mill', status: 'ACTIVE', isBuyer: false });
  expect(page).toContain('value="openJointSale"');
  expect(page).not.toMatch(/<input[^>]*value="Mill"/);
});

it.each([
  [null, '25'],
  [{ amount: '90', currency: 'ETB' }, '22.5'],
])('A recorded sale with amounts in its rows and the total %j is repeated at %s a unit', async (amount, price) => {
  const rows = [
    { quantity: '1', amount: { amount: '40' } },
    { quantity: '3', amount: { amount: '60' } },
  ];
  const visit = visitBy(['COORDINATOR'], () => ({ recordedAction: { kind: 'SALE', currency: 'ETB', amount, rows } }));
  const sale = await loadPastSale(visit, 'recorded_sale_1');
  expect(sale?.contract.prices).toMatchObject([{ unitPrice: { amount: price, currency: 'ETB' } }]);
});
