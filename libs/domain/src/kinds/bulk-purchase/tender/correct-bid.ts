// In a tender, a supplier may hand in its bid on paper. An officer enters it, and another person confirms it. These
// rules allow correcting a wrongly entered bid, without letting a supplier undercut bids that are known.
import { inputRefusal } from '@jointly/kernel';
import type { Evidence } from '../../../parts/evidence';
import { correctedId, type Correcting, type PurchaseRule } from '../rules/purchase';
import type { Purchase } from '../state/purchase';
import { undercutsNoKnownBid } from './rules';
import { areBidsSealed } from './tender';

interface BidInput extends Correcting {
  readonly supplierId: string;
  readonly evidence: Evidence;
}

/** Returns the bid on paper that the input corrects, if any. Only bids on paper have a `paperHash`. */
export function findCorrectedBid({ offers }: Purchase, input: Correcting) {
  const offer = offers.get(correctedId(input) ?? '');
  return offer?.paperHash === undefined ? undefined : offer;
}

/**
 * A new offer must not undercut a known bid. After the bids are opened, a bid on paper can still be corrected. The
 * correction must cite the same paper as evidence, so that it can't be a new bid.
 */
export const isFairToBidders: PurchaseRule<BidInput> = (purchase, command, known) => {
  const correctedBid = findCorrectedBid(purchase, command.data);
  const invitedSupplierIds = purchase.tender?.supplierIds ?? [];
  if (!correctedBid || areBidsSealed(purchase.tender)) return undercutsNoKnownBid(purchase, command, known);
  const { supplierId, evidence } = command.data;
  if (!invitedSupplierIds.includes(supplierId))
    return inputRefusal('supplierId', 'must be a supplier that was invited to bid');
  return evidence.sha256 === correctedBid.paperHash
    ? undefined
    : inputRefusal('evidence', 'must be the paper of the corrected bid, since the other bids are known');
};
