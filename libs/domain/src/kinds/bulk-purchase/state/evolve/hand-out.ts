// How hand-outs change a purchase. A hand-out states what members really took of the delivered goods.
import type { Static } from '@sinclair/typebox';
import { Map } from 'immutable';
import { orThrow, type EventOf, type Quantity } from '@jointly/kernel';
import type { FoldTable } from '../../../../framework/fold-table';
import type { BulkPurchaseState, Purchase } from '../purchase';
import type * as handOutEvents from '../../hand-out/events';
import { withPendingEvents } from './sharing';

export type Taken = Static<typeof handOutEvents.takenSchema>;

export const byMember = (members: Taken) => Map(members.map(({ enterpriseId, quantity }) => [enterpriseId, quantity]));

export const handOutFolds: FoldTable<BulkPurchaseState, EventOf<typeof handOutEvents>> = {
  HandOutRecorded: (purchase, { data: { handOutId, members }, metadata }) => ({
    ...purchase,
    recordedHandOut: { handOutId, taken: byMember(members), by: metadata.actor },
  }),
  HandOutApproved: ({ recordedHandOut, free: _, ...purchase }, { data: { accepted, surplus, members } }) => {
    const handOut = { of: accepted, taken: orThrow(recordedHandOut, 'the approved hand-out').taken };
    return withPendingEvents(
      { ...withCostsToShareAgain(purchase), handOut, accepted: Map(), surplus },
      'DELIVERY',
      members,
    );
  },
  HandOutRejected: ({ recordedHandOut: _, ...purchase }) => purchase,
};

/**
 * Marks every shared invoice to be shared again. The members' quantities by which it was shared move from `sharedBy` to
 * `sharedBefore`, so that the old parts can be reversed.
 */
export const withCostsToShareAgain = (purchase: Purchase): Purchase => ({
  ...purchase,
  invoices: purchase.invoices.map((invoice) => {
    const { sharedBy, ...otherFields } = invoice;
    const isShared = sharedBy !== undefined && invoice.allocationId !== undefined;
    return isShared ? { ...otherFields, sharedBefore: sharedBy } : invoice;
  }),
});

/**
 * Removes the hand-out if it was for another accepted quantity (`handOut.of`), since it does not say who gets the
 * difference.
 */
export function withoutOutdatedHandOut(purchase: Purchase, accepted: Quantity): Purchase {
  const { handOut, ...withoutHandOut } = purchase;
  const isOutdated = handOut !== undefined && handOut.of.value !== accepted.value;
  return isOutdated ? withCostsToShareAgain(withoutHandOut) : purchase;
}
