import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { supplierContacts } from './association.fields';

it('Only coordinators and treasurers see how to reach a supplier', async () => {
  const phone = 'sealed';
  const models = { directory: { suppliersById: async () => [{ phone }] } } as unknown as ReadModels;
  const seenWith = (role: string) => {
    const viewer = { holds: (...roles: string[]) => roles.includes(role) } as unknown as Viewer;
    return supplierContacts.answer(viewer, { id: 'supplier_1' }, models);
  };
  expect(await seenWith('TREASURER')).toEqual({ phone, email: null });
  expect(await seenWith('INSPECTOR')).toEqual({ phone: null, email: null });
});
