import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { supplierContacts } from './supplier.fields';

const phone = 'sealed';
const models = { directory: { suppliersById: async () => [{ phone }] } } as unknown as ReadModels;

it.each([
  ['a coordinator or a treasurer', true, [], phone],
  ['the chair of a consortium that does business', false, [{ office: 'CHAIR', doesBusiness: true }], phone],
  ['the chair of one that has ended', false, [{ office: 'CHAIR', doesBusiness: false }], null],
  ['a member of its board', false, [{ office: 'BOARD', doesBusiness: true }], null],
  ['anybody else', false, [], null],
])('Only those who send orders see how to reach a supplier: %s', async (_, isCoordinatorOrTreasurer, offices, seen) => {
  const viewer = { isCoordinatorOrTreasurer, once: async () => offices } as unknown as Viewer;
  expect(await supplierContacts.answer(viewer, { id: 'supplier_1' }, models)).toEqual({ phone: seen, email: null });
});
