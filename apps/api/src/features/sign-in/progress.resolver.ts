// Who has signed in, so that officers send codes only to the others.
import { Type } from '@sinclair/typebox';
import { personIdSchema } from '@jointly/domain';
import { described } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { objectType } from '../../core/graphql/output';
import { queryField } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';

const shape = defineDocument('SignInProgress', 'How far the people of an association have signed in.', {
  personIds: described(Type.Array(personIdSchema), 'The people who have signed in with a code at least once.'),
});

const signInProgress = defineQuery({
  waitsFor: [directory.name],
  answer: async (viewer, _args: object, models) => {
    if (!viewer.holds('COORDINATOR', 'TREASURER')) return null;
    const used = await models.directory.allUsedCodes();
    return { personIds: [...new Set(used.map(({ personId }) => personId))] };
  },
});

export const progressResolver = queryField('signInProgress', signInProgress, {
  type: objectType(shape),
  cost: 1_000,
  description: 'Who has signed in with a code. Null for people who can’t prepare codes.',
});
