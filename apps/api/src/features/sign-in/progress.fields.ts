// Lists who has signed in already, so that officers send codes only to people who have not.
import { Type } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { personIdSchema } from '@jointly/domain';
import { described } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';

const shape = defineDocument('SignInProgress', 'How far the people of an association have signed in.', {
  personIds: described(Type.Array(personIdSchema), 'The people who have signed in with a code at least once.'),
});

export const signInProgress = defineField('Query', 'signInProgress', {
  description: 'Who has signed in with a code. Null for people who can’t prepare codes.',
  type: shape,
  cost: 1_000,
  waitsFor: [directory],
  async answer(viewer, _args, models) {
    if (!viewer.isCoordinatorOrTreasurer) return null;
    const used = await models.directory.allUsedCodes();
    return { personIds: uniq(used.map(({ personId }) => personId)) };
  },
});
