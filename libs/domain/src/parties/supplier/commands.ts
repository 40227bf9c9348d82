// Enters suppliers and support institutions, deactivates them, and records officers' interests in them.
import { Type, type Static } from '@sinclair/typebox';
import { accept, defineCommand, defineIdKind, optional, described, type Aggregate } from '@jointly/kernel';
import { bookOwnerCanAct, requiresRole, roleRefusal, type AssociationLookups, type PolicyOn } from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { commandsIn } from '../../framework/commands-in';
import { requireExisting } from '../../framework/existing';
import { bookField, withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import {
  emailSchema,
  nameSchema,
  personIdSchema,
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

const { command } = commandsIn<SupplierState, SupplierEvent, AssociationLookups, { readonly supplierId: string }>({
  stream: ({ association, data }) => supplierStream(association, data.supplierId),
  lookups: withAssociation,
  input: (fields) => objectSchema({ supplierId: supplierIdSchema, ...fields }),
});

const isRegistered = (_command: unknown, { status }: SupplierState) =>
  status === 'ABSENT' ? noSuch('supplier', 'supplierId') : undefined;

const isNotErased = (_command: unknown, { status }: SupplierState) =>
  status === 'ERASED' ? noSuch('supplier', 'supplierId') : undefined;

export const DeactivateSupplier = command({
  type: 'DeactivateSupplier',
  description: 'A coordinator deactivates a supplier. One person is enough: nobody owes more because of it.',
  fields: { reason: optional(reasonSchema, 'Why the association stops buying from the supplier. Stored encrypted.') },
  rules: [requiresRole('COORDINATOR'), isRegistered],
  decide: ({ data }, { status }) => (status === 'ACTIVE' ? accept({ type: 'SupplierDeactivated', data }) : accept()),
});

export const ReactivateSupplier = command({
  type: 'ReactivateSupplier',
  description:
    'A coordinator makes an inactive supplier active again. One person is enough: it can’t be paid until another person confirms that.',
  rules: [requiresRole('COORDINATOR'), isRegistered, isNotErased],
  decide: ({ data }, { status }) => (status === 'INACTIVE' ? accept({ type: 'SupplierReactivated', data }) : accept()),
});

/** An officer whose role is limited to a cluster approves deals there, and so can state its own interests too. */
const mayRecordInterest: PolicyOn<AssociationLookups> = (sent, _state, { association }) => {
  const roles = ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE', 'CDA'] as const;
  const nobodyElseAllowed = undefined;
  const { endsFor } = { ...(sent.data as { readonly endsFor?: string }) };
  return roleRefusal(association.state, sent, roles, nobodyElseAllowed, endsFor ? [] : 'ANYWHERE');
};

export const RecordPartyInterest = command({
  type: 'RecordPartyInterest',
  description:
    'An officer states a personal interest in a supplier or buyer, or ends another officer’s. An officer with an interest approves nothing about that party while another officer can. One person is enough: nobody ends their own interest.',
  fields: {
    reason: described(reasonSchema, 'How the person is connected to the party, or why that has ended.'),
    endsFor: optional(personIdSchema, 'The officer whose interest has ended. Absent to state your own.'),
  },
  rules: [
    mayRecordInterest,
    isRegistered,
    isNotErased,
    ({ actor, data: { endsFor } }, state) => {
      if (!endsFor) return undefined;
      const isStated = requireExisting(state).conflicts?.includes(endsFor);
      return secondPersonRefusal(actor, isStated ? { by: endsFor } : noSuch('conflict of interest', 'endsFor'));
    },
  ],
  decide: ({ actor, data: { endsFor, ...data } }) =>
    accept({
      type: endsFor ? 'PartyInterestEnded' : 'PartyInterestStated',
      data: { ...data, personId: endsFor ?? actor },
    }),
});

export const supplier: Aggregate<SupplierState, SupplierEvent> = {
  category: 'supplier',
  initial: { status: 'ABSENT' },
  evolve: evolveSupplier,
  commands: [RegisterSupplier, DeactivateSupplier, ReactivateSupplier, RecordPartyInterest],
};
