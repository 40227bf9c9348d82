// Lists an association's program keys. With such a key, a program reads the association's event feed.
import { mapAsync, sortBy } from 'es-toolkit';
import {
  feedReaderStream,
  hasKeyEnded,
  idSchema,
  instantSchema,
  keyFields,
  keyStatusSchema,
  personIdSchema,
  type FeedReaderState,
} from '@jointly/domain';
import { described, optional } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { loadKeys } from '../../core/auth/program-keys';
import { forbidden } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';

const shape = defineDocument('ProgramKey', 'A key with which a program reads the event feed.', {
  id: described(idSchema, 'Its id, for `revokeProgramKey` and `resumeProgramKey`. It is not the secret.'),
  ...keyFields,
  status: described(keyStatusSchema, 'Whether it works now, and why not.'),
  madeAt: described(instantSchema, 'When its secret was shown.'),
  madeById: described(personIdSchema, 'The person who was shown its secret. The key ends with their role.'),
  approvedById: optional(personIdSchema, 'The second person who approved it last. Null before that.'),
  lastUsedAt: optional(
    instantSchema,
    'Its first look at the feed on the last day with one. Null if it was never used.',
  ),
});

export const programKeys = defineField('Query', 'programKeys', {
  description:
    'The keys of programs: the newest first, and those that have ended last. For coordinators, treasurers and auditors.',
  type: [shape],
  cost: 200,
  waitsFor: [],
  async answer(viewer, _args, models) {
    const { association, permit } = viewer;
    if (!permit && !viewer.isCoordinatorOrTreasurer)
      throw forbidden('Only coordinators, treasurers and auditors can see the keys of programs.');
    const newestFirst = (await loadKeys(models)).toReversed();
    const keys = sortBy(newestFirst, [({ status }) => hasKeyEnded(status)]);
    return mapAsync(keys, async ({ programKeyId: id, madeBy: madeById, approval, ...key }) => {
      const { lastLookAt } = (await models.load<FeedReaderState>(feedReaderStream(association, id))).state;
      return { ...key, id, madeById, approvedById: approval?.by, lastUsedAt: lastLookAt };
    });
  },
});
