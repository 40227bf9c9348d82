// A payment can bring a second item with it: a small difference that is let go, or a difference of exchange rates.
// Its id follows from the payment's. It is posted and reversed together with the payment, and never alone.
import type { ItemKind } from '../events';

const suffix = '_diff';

/** The id of the difference of a payment. For the reversal of a payment: the id of the difference's reversal. */
export const differenceIdOf = (paymentId: string): string => `${paymentId}${suffix}`;

/** The payment, or its reversal, that an item came with. Undefined if the item is no difference. */
export const paymentOfDifference = (itemId: string): string | undefined =>
  itemId.endsWith(suffix) ? itemId.slice(0, -suffix.length) : undefined;

/** Unlike other write-offs, a small difference counts as a part of its payment. */
export const isSmallDifference = ({ itemId, kind }: { readonly itemId: string; readonly kind: ItemKind }): boolean =>
  kind === 'WRITE_OFF' && paymentOfDifference(itemId) !== undefined;
