import { Type } from '@sinclair/typebox';
import { defineEvent, described } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, objectSchema } from '../../../framework/schemas';

export const RoundComparedAgain = defineEvent(
  'RoundComparedAgain',
  'The bills of a round were compared with a corrected price alone. Members’ savings change, and their bills stay.',
  {
    roundId: idSchema,
    members: described(
      Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, alone: Type.Integer() })),
      'The members whose saving changes, each with what its goods would have cost alone, in minor units.',
    ),
  },
);
