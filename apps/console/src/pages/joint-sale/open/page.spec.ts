import { noMore, shown, visitBy } from '../../../shown-pages.fixture';

function showNewSale(...suppliers: object[]) {
  const answer = () => ({
    association: { currency: 'ETB' },
    clusters: { nodes: [], pageInfo: noMore },
    suppliers: { nodes: suppliers, pageInfo: noMore },
  });
  return shown(visitBy(['COORDINATOR'], answer), 'sales', 'new');
}

it('A new sale begins with adding its buyer if there is nobody to choose', async () => {
  const page = await showNewSale();
  expect(page).toContain('value="registerSupplier"');
  expect(page).not.toContain('value="openJointSale"');
});

it('A new sale does not take the only supplier as its buyer unasked', async () => {
  const page = await showNewSale({ id: 'supplier_1', name: 'Mill', status: 'ACTIVE', isBuyer: false });
  expect(page).toMatch(/<option value(="")? selected>Choose the buyer/);
});
