// A purchase gets some of its parts only in later phases. These functions read such a part where an earlier rule or
// event guarantees it, and throw if it is missing.
import { orThrow } from '@jointly/kernel';
import type { Purchase } from './purchase';

/** The latest invitation to sealed bids. */
export const requireTender = ({ tender }: Purchase) => orThrow(tender, 'the invitation to sealed bids');

/** The award, whether it is approved or only proposed. */
export const requireAward = ({ award }: Purchase) => orThrow(award, 'the award of the purchase');

/** The order that was placed with the supplier when the purchase was confirmed. */
export const requireConfirmation = ({ confirmation }: Purchase) =>
  orThrow(confirmation, 'the confirmation of the purchase');

/** The hand-out that waits for another person's approval. */
export const requireRecordedHandOut = ({ recordedHandOut }: Purchase) =>
  orThrow(recordedHandOut, 'the hand-out that waits for approval');
