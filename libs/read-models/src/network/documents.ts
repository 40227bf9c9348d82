// What the read model of networks stores and the API shows.
import { Type } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, instantSchema, leadershipFields, nameSchema } from '@jointly/domain';
import { nullable, described } from '@jointly/kernel';
import { id, defineDocument, type ListedDocumentOf } from '../document';

/** What the leader may do for an enterprise, and the largest amount (`most`) to which the leader can commit it. */
const { scopes, most } = leadershipFields;

export const networkShape = defineDocument(
  'Network',
  'A network of enterprises that act through a leader, or of other networks.',
  {
    id,
    name: nameSchema,
    parentId: nullable(idSchema, 'The larger network that it belongs to.'),
    leaderId: nullable(
      idSchema,
      'Its leader, also after the term is over. Null if there is none. A new leader is named here once another person has confirmed the election.',
    ),
    scopes,
    most,
    leadershipEndsAt: nullable(instantSchema, 'Until when its leader is elected, exclusive.'),
    enterpriseIds: described(Type.Array(enterpriseIdSchema), 'The enterprises that joined this network directly.'),
    members: described(
      Type.Integer(),
      'The number of enterprises in it and in all networks within it. Each is counted once.',
    ),
  },
);

export interface NetworkDocument extends ListedDocumentOf<typeof networkShape> {
  /** The election of its leader. */
  readonly electionId?: string;
}
