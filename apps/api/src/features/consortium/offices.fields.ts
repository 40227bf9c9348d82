import { roleSchema, type Role } from '@jointly/domain';
import { consortiumShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';

/** In a consortium's book, the consortium's own officers do the work of these roles of the association. */
const replacedRoles: readonly Role[] = ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'];

export const viewerRoles = defineField(consortiumShape, 'viewerRoles', {
  description:
    'The roles whose work the viewer does in its book. Its chair and manager are coordinators there, its treasurer is treasurer, and its board is the award committee. These roles of the association count only after its end.',
  type: [roleSchema],
  waitsFor: [],
  async answer(person, { id }): Promise<Role[]> {
    const viewer = await person.withRightsIn(id);
    return replacedRoles.filter((role) => viewer.officersAs([role]).includes(viewer.person));
  },
});
