// What invoices state about the seller and the buyer: a legal name, an address and a tax number.
import type { Static } from '@sinclair/typebox';
import {
  accept,
  defineCommand,
  defineEvent,
  described,
  ifSet,
  optional,
  personal,
  streamId,
  type Aggregate,
  type EventOf,
} from '@jointly/kernel';
import {
  enterpriseRefusal,
  requiresRole,
  mayKeepBooks,
  type AssociationLookups,
  type MemberLookups,
  type PolicyOn,
  type SupplierLookups,
} from '../authority';
import { bookField, bookOfCommand, withAssociation, withEnterprise, withSupplier } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { enterpriseIdSchema, idSchema, nameSchema, objectSchema, textSchema } from '../framework/schemas';
import { actsFor } from '../party-states/enterprise/state';

const category = 'billingDetails';

const addressSchema = textSchema(400);
const taxNumberSchema = textSchema(60);
export const taxNoteSchema = textSchema(300);

export const BillingDetailsSet = defineEvent(
  'BillingDetailsSet',
  'The legal name, address and tax number for invoices were set. They replace the earlier ones on invoices that are issued later.',
  {
    partyId: described(idSchema, 'The enterprise, the buyer of sales, or the book that issues invoices.'),
    /** These three repeat the command's input, so that an audit can check the sender's rights. */
    enterpriseId: optional(enterpriseIdSchema),
    supplierId: optional(idSchema),
    ...bookField,
    legalName: optional(personal(nameSchema, 'partyId')),
    address: optional(personal(addressSchema, 'partyId')),
    taxNumber: optional(personal(taxNumberSchema, 'partyId')),
    taxNote: optional(taxNoteSchema, 'Why the book’s invoices without tax have none.'),
  },
);
export type BillingDetailsEvent = EventOf<typeof BillingDetailsSet>;

/**
 * No decision depends on the details. If `SetSellerDetails` leaves out the note, the catalogue
 * (`restating/tax-notes.ts`) copies it from this state into the input before `decide` runs.
 */
interface KeptDetails {
  readonly taxNote?: string;
}

const detailFields = {
  legalName: optional(nameSchema, 'The name on invoices. Absent for the name in the register.'),
  address: optional(addressSchema, 'The postal address, on one or several lines. Absent for none.'),
  taxNumber: optional(taxNumberSchema, 'The tax or VAT number. Absent for none.'),
};

const sellerInput = objectSchema({
  ...bookField,
  ...detailFields,
  taxNote: optional(
    taxNoteSchema,
    'Why no tax is added, such as "Not registered for VAT". Each invoice without any tax states it, unless its sale has a note of its own.',
  ),
});

export const SetSellerDetails = defineCommand<
  Static<typeof sellerInput>,
  KeptDetails,
  AssociationLookups,
  BillingDetailsEvent
>({
  type: 'SetSellerDetails',
  description:
    'A treasurer or coordinator sets the legal name, address and tax number of the association, or of a consortium, for the invoices that it issues from now on. One person is enough: no amount or debtor changes, and issued invoices stay on record.',
  input: sellerInput,
  stream: ({ association, data }) => streamId(category, association, bookOfCommand(data)),
  lookups: withAssociation,
  policies: mayKeepBooks,
  decide: ({ data }) => accept({ type: 'BillingDetailsSet', data: { partyId: bookOfCommand(data), ...data } }),
});

const buyerInput = objectSchema({ enterpriseId: enterpriseIdSchema, ...detailFields });

const isDelegateOrOfficer: PolicyOn<MemberLookups> = (command, state, known) =>
  actsFor(known.enterprise.state, command.actor, command.now)
    ? undefined
    : requiresRole('TREASURER', 'COORDINATOR')(command, state, known);

const isRegistered: PolicyOn<MemberLookups> = (_command, _state, known) => enterpriseRefusal(known.enterprise.state);

export const SetBuyerDetails = defineCommand<
  Static<typeof buyerInput>,
  KeptDetails,
  MemberLookups,
  BillingDetailsEvent
>({
  type: 'SetBuyerDetails',
  description:
    'A delegate, a treasurer or a coordinator sets an enterprise’s legal name, address and tax number for the invoices that it gets from now on. One person is enough: no amount or debtor changes, and issued invoices stay on record.',
  input: buyerInput,
  stream: ({ association, data }) => streamId(category, association, data.enterpriseId),
  lookups: withEnterprise,
  policies: [isDelegateOrOfficer, isRegistered],
  decide: ({ data }) => accept({ type: 'BillingDetailsSet', data: { partyId: data.enterpriseId, ...data } }),
});

const saleBuyerInput = objectSchema({
  supplierId: described(idSchema, 'The buyer, as entered among the suppliers.'),
  ...bookField,
  ...detailFields,
});

const isKnownBuyer: PolicyOn<SupplierLookups> = (_command, _state, { supplier: { state } }) =>
  state.status === 'ABSENT' || state.status === 'ERASED' ? noSuch('supplier', 'supplierId') : undefined;

export const SetSaleBuyerDetails = defineCommand<
  Static<typeof saleBuyerInput>,
  KeptDetails,
  AssociationLookups & SupplierLookups,
  BillingDetailsEvent
>({
  type: 'SetSaleBuyerDetails',
  description:
    'A treasurer or coordinator sets the legal name, address and tax number of a buyer of joint sales, for the invoices that one book issues from now on. One person is enough: no amount or debtor changes, and issued invoices stay on record.',
  input: saleBuyerInput,
  stream: ({ association, data }) => streamId(category, association, data.supplierId),
  lookups: withSupplier,
  policies: [...mayKeepBooks, isKnownBuyer],
  decide: ({ data }) => accept({ type: 'BillingDetailsSet', data: { partyId: data.supplierId, ...data } }),
});

export const billingDetails: Aggregate<KeptDetails, BillingDetailsEvent> = {
  category,
  initial: {},
  evolve: (_details, { data: { taxNote } }) => ifSet({ taxNote }),
  commands: [SetSellerDetails, SetBuyerDetails, SetSaleBuyerDetails],
};
