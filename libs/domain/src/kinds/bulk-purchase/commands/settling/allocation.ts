// Suppliers' invoices are shared among the members, but no member pays more than the maximum price that it agreed to.
// The cost above these maximums is the "excess". With the command in this file, the association pays the excess from
// its reserve or books it as a loss, and the members are billed for the rest.
import { Type } from '@sinclair/typebox';
import { accept, money, defineIdKind, optional } from '@jointly/kernel';
import { freeReserve } from '../../../../accounts/state/balances';
import { getRules, mayKeepBooks, type AssociationLookups } from '../../../../authority';
import type { AccountLookups } from '../../../../accounts/lookups';
import { secondPersonRefusal } from '../../../../framework/approval';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { bookOfCommand, withAssociation } from '../../../../framework/lookups';
import { ownAccountStream } from '../../../../framework/streams';
import { refusal } from '../../refusals';
import { isReplaced } from '../../rules/corrected-invoices';
import { absorbingEvents, calculateExcess } from '../../rules/excess';
import { everyMemberIsRecorded, type PurchaseRule } from '../../rules/purchase';
import { listInvoicesToShare, isAsAgreed, waitsForHandOut } from '../../rules/share-costs';
import type { Purchase } from '../../state/purchase';
import { purchaseCommand } from '../purchase-command';

export const newAllocationId = defineIdKind('allocation');

/** `accepted` is present once the delivery is complete. After a cancellation, no more goods are awaited. */
const isDelivered: PurchaseRule = ({ accepted, status }) =>
  accepted || status === 'CANCELLED' ? undefined : refusal('DELIVERY_INCOMPLETE');

/** The first bills wait while a hand-out, the record of what members really took, awaits approval. */
const waitsForNoHandOut: PurchaseRule = (purchase) =>
  waitsForHandOut(purchase) ? refusal('HAND_OUT_WAITS') : undefined;

const invoicesCanBeShared: PurchaseRule<unknown, AssociationLookups> = (purchase, _command, { association }) => {
  const invoiceIds = listInvoicesToShare(purchase);
  if (invoiceIds.length === 0) return refusal('NOTHING_TO_ALLOCATE');
  return isAsAgreed(purchase, invoiceIds, getRules(association).invoiceTolerance)
    ? undefined
    : refusal('ABOVE_CONTRACT');
};

const invoicesAreRecordedByOthers: PurchaseRule = (purchase, { actor }) =>
  findFirstRefusal(listInvoicesToShare(purchase), (id) =>
    isReplaced(purchase, id)
      ? undefined
      : secondPersonRefusal(actor, { by: getOrThrow(purchase.invoices, id).recordedBy }),
  );

/** The free reserve in minor units, without what this purchase added to it. */
const reserveFor = ({ purchaseId: id }: Purchase, { account }: AccountLookups): number =>
  Math.max(0, freeReserve(account.state, { kind: 'bulkPurchase', id }));

const reserveSuffices: PurchaseRule<{ readonly asLoss?: boolean }, AccountLookups> = (purchase, { data }, known) => {
  const excess = calculateExcess(purchase);
  const reserve = reserveFor(purchase, known);
  if (data.asLoss || excess.minor <= reserve) return undefined;
  return refusal('RESERVE_SHORT', { reserve: money(reserve, excess.currency), excess });
};

const asLoss = optional(
  Type.Boolean(),
  'Books what the free reserve does not cover as the association’s loss. Without this, such a cost is refused.',
);

/**
 * Invoices that match the order and keep every maximum price are shared automatically. This command is for the others.
 */
export const AbsorbExcessCost = purchaseCommand<AssociationLookups & AccountLookups, { asLoss: typeof asLoss }>({
  type: 'AbsorbExcessCost',
  description:
    'A treasurer or coordinator who did not record the invoices lets the association’s free reserve bear the cost above members’ maximum prices, or the whole cost if no goods were accepted. The rest is shared among the members. It takes two people.',
  fields: { asLoss },
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    account: ownAccountStream(association, bookOfCommand(data)),
  }),
  allowed: mayKeepBooks,
  rules: [
    isDelivered,
    everyMemberIsRecorded,
    invoicesCanBeShared,
    waitsForNoHandOut,
    invoicesAreRecordedByOthers,
    reserveSuffices,
  ],
  allowedWhenClosed: true,
  decide: ({ id, now }, purchase, known) => {
    const rules = getRules(known.association);
    const allocationOptions = {
      allocationId: newAllocationId(id),
      now,
      ...rules,
      reserve: reserveFor(purchase, known),
    };
    return accept(...absorbingEvents(purchase, listInvoicesToShare(purchase), allocationOptions));
  },
});
