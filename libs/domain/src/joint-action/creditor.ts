// To whom a cost is owed: a supplier, or the book's own account if no supplier is named.
import { daysAfter, ifSet, optional, type Command, type Instant, type StreamState } from '@jointly/kernel';
import { getRules, type AssociationLookups, type PolicyOn } from '../authority';
import { withAssociation } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { idSchema, instantSchema } from '../framework/schemas';
import { associationStream, supplierStream } from '../framework/streams';
import type { AssociationState } from '../party-states/association/state';
import type { SupplierState } from '../party-states/supplier/state';

/** The supplier to whom a cost is owed, and when it is due. */
export const creditorFields = {
  supplierId: optional(
    idSchema,
    'The supplier who is owed it. A cost without a supplier is posted to the account of the party BOOK. Its payment is entered separately.',
  ),
  dueAt: optional(instantSchema, 'When it has to be paid. Absent for the association’s usual payment period.'),
};

/** `creditor` is the association itself if the cost is owed to no supplier, since a lookup always needs a stream. */
export type CreditorLookups = AssociationLookups & { readonly creditor: StreamState<SupplierState | AssociationState> };

interface Owing {
  readonly supplierId?: string;
  readonly dueAt?: Instant;
}

export const withCreditor = ({ association, data }: Pick<Command<Owing>, 'association' | 'data'>) => ({
  ...withAssociation({ association, data }),
  creditor:
    data.supplierId === undefined ? associationStream(association) : supplierStream(association, data.supplierId),
});

/** An inactive supplier is accepted too, since earlier purchases still have to be paid. */
export const supplierIsKnown: PolicyOn<CreditorLookups> = (_command, _state, { creditor }) =>
  creditor.state.status === 'ABSENT' ? noSuch('supplier', 'supplierId') : undefined;

/** Returns a cost's supplier and due date for its event. By default, it is due after the usual payment period. */
export const supplierDebt = (
  { data, now }: Pick<Command<Owing>, 'data' | 'now'>,
  { association }: AssociationLookups,
) => {
  const { supplierId, dueAt } = data;
  const usualDueAt = daysAfter(now, getRules(association).paymentDueDays);
  return { ...ifSet({ supplierId }), dueAt: dueAt ?? usualDueAt };
};
