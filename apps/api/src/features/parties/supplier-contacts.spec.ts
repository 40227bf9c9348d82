import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { supplierContacts } from './supplier.fields';

it('Only coordinators and treasurers see how to reach a supplier', async () => {
  const phone = 'sealed';
  const models = { directory: { suppliersById: async () => [{ phone }] } } as unknown as ReadModels;
  const seenWith = (isCoordinatorOrTreasurer: boolean) => {
    const viewer = { isCoordinatorOrTreasurer } as unknown as Viewer;
    return supplierContacts.answer(viewer, { id: 'supplier_1' }, models);
  };
  expect(await seenWith(true)).toEqual({ phone, email: null });
  expect(await seenWith(false)).toEqual({ phone: null, email: null });
});
