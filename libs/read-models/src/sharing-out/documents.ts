// What the read model of distributions stores and the API shows. `memberTotal` and `perEnterprise` limit who may see a
// field.
import { Type, type TSchema } from '@sinclair/typebox';
import { distributionFields, idSchema, surplusPartSchema } from '@jointly/domain';
import { described, enumSchema, memberTotal, nullable, orThrow, perEnterprise, type ActionRef } from '@jointly/kernel';
import { id, defineDocument, type ListedDocumentOf } from '../document';

const { surplus, received, spent, carried, putAside, ...publicFields } = distributionFields;

/** Marks a field as a total of all members, and keeps its description. */
const asMemberTotal = <Schema extends TSchema>(field: Schema): Schema =>
  memberTotal(field, orThrow(field.says, 'the description of a distribution’s field'));

export const distributionShape = defineDocument('Distribution', 'A distribution of a joint action’s surplus.', {
  id,
  ...publicFields,
  received: asMemberTotal(received),
  spent: asMemberTotal(spent),
  carried: asMemberTotal(carried),
  surplus: asMemberTotal(surplus),
  putAside: asMemberTotal(putAside),
  status: enumSchema('DistributionStatus', 'Whether a distribution still waits for approval, and how that ended.', {
    PROPOSED: 'It waits for a second person.',
    APPROVED: 'It was approved, and each part is credited.',
    REJECTED: 'It was rejected.',
    TAKEN_BACK: 'A later one took it back.',
  }),
  parts: perEnterprise(Type.Array(surplusPartSchema), 'The parts.'),
  proposedById: described(idSchema, 'The person who proposed it.'),
  decidedById: nullable(idSchema, 'The person who approved or rejected it.'),
});

export interface DistributionDocument extends ListedDocumentOf<typeof distributionShape> {
  /** The joint action that earned the surplus. */
  readonly action: ActionRef;
}
