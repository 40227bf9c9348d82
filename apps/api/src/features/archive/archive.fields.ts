import { Type } from '@sinclair/typebox';
import { described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { Archives } from './archives.service';

export const archive = defineField('Query', 'archive', {
  description:
    'The archive at `GET /association-archive`. Null until two officers have allowed it. For coordinators, treasurers and auditors whose permit has no limits.',
  type: defineDocument('Archive', 'An encrypted file with the association’s log, papers and lists.', {
    passphrase: described(Type.String(), 'Opens the viewer’s file. It changes if the archive is allowed anew.'),
  }),
  cost: 20,
  inject: [Archives],
  async resolve(_args, { context }, archives) {
    const { passphrase, refusal } = await archives.findAccess(context);
    return refusal ? null : { passphrase };
  },
});
