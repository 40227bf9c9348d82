// Enters suppliers and support institutions, and deactivates them.
import { Type, type Static } from '@sinclair/typebox';
import { accept, defineCommand, defineIdKind, optional, described, type Aggregate, type Policy } from '@jointly/kernel';
import { bookOwnerCanAct, requiresRole, type AssociationLookups } from '../../authority';
import { bookField, withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import {
  emailSchema,
  nameSchema,
  phoneSchema,
  reasonSchema,
  objectSchema,
  supplierIdSchema,
} from '../../framework/schemas';
import { supplierStream } from '../../framework/streams';
import { stakeholderSchema } from '../../parts/stakeholder';
import { evolveSupplier, type SupplierEvent, type SupplierState } from '../../party-states/supplier/state';

const registerSupplierInput = objectSchema({
  name: described(nameSchema, 'Its name. Stored encrypted.'),
  phone: optional(phoneSchema, 'Its telephone number. Reminders of deadlines go there. Stored encrypted.'),
  email: optional(emailSchema, 'Its e-mail address. Stored encrypted.'),
  isBuyer: optional(Type.Boolean(), 'True for a buyer of members’ goods.'),
  institution: optional(
    stakeholderSchema,
    'The kind of a support institution, such as a chamber, a bank, a university or a municipality. Absent for others.',
  ),
  book: {
    ...bookField.book,
    description: 'The consortium whose officer enters it. The entry is for the whole association.',
  },
});

/** The id of the supplier that this command registers. */
export const newSupplierId = defineIdKind('supplier');

export const RegisterSupplier = defineCommand<
  Static<typeof registerSupplierInput>,
  SupplierState,
  AssociationLookups,
  SupplierEvent
>({
  type: 'RegisterSupplier',
  description:
    'A coordinator or treasurer enters a supplier, or an institution that supports clusters. One person is enough: an entry can’t act or be paid until another person confirms that.',
  stream: ({ association, id }) => supplierStream(association, newSupplierId(id)),
  lookups: withAssociation,
  input: registerSupplierInput,
  policies: [requiresRole('COORDINATOR', 'TREASURER'), bookOwnerCanAct],
  // The id is derived from the command, so an existing supplier with this id was registered by this very command.
  decide: ({ id, data: { book: _book, ...data } }, { status }) =>
    status === 'ABSENT'
      ? accept({ type: 'SupplierRegistered', data: { supplierId: newSupplierId(id), ...data } })
      : accept(),
});

const deactivateSupplierInput = objectSchema({
  supplierId: supplierIdSchema,
  reason: optional(reasonSchema, 'Why the association stops buying from the supplier. Stored encrypted.'),
});
type DeactivateSupplierInput = Static<typeof deactivateSupplierInput>;

const isRegistered: Policy<DeactivateSupplierInput, SupplierState, AssociationLookups> = (_command, { status }) =>
  status === 'ABSENT' ? noSuch('supplier', 'supplierId') : undefined;

export const DeactivateSupplier = defineCommand<
  DeactivateSupplierInput,
  SupplierState,
  AssociationLookups,
  SupplierEvent
>({
  type: 'DeactivateSupplier',
  description: 'A coordinator deactivates a supplier. One person is enough: nobody owes more because of it.',
  stream: ({ association, data }) => supplierStream(association, data.supplierId),
  lookups: withAssociation,
  input: deactivateSupplierInput,
  policies: [requiresRole('COORDINATOR'), isRegistered],
  decide: ({ data }, { status }) => (status === 'ACTIVE' ? accept({ type: 'SupplierDeactivated', data }) : accept()),
});

export const ReactivateSupplier = defineCommand<
  { readonly supplierId: string },
  SupplierState,
  AssociationLookups,
  SupplierEvent
>({
  type: 'ReactivateSupplier',
  description:
    'A coordinator makes an inactive supplier active again. One person is enough: it can’t be paid until another person confirms that.',
  stream: ({ association, data }) => supplierStream(association, data.supplierId),
  lookups: withAssociation,
  input: objectSchema({ supplierId: supplierIdSchema }),
  policies: [
    requiresRole('COORDINATOR'),
    isRegistered,
    (_command, { status }) => (status === 'ERASED' ? noSuch('supplier', 'supplierId') : undefined),
  ],
  decide: ({ data }, { status }) => (status === 'INACTIVE' ? accept({ type: 'SupplierReactivated', data }) : accept()),
});

export const supplier: Aggregate<SupplierState, SupplierEvent> = {
  category: 'supplier',
  initial: { status: 'ABSENT' },
  evolve: evolveSupplier,
  commands: [RegisterSupplier, DeactivateSupplier, ReactivateSupplier],
};
