// When a bid on paper can be corrected after another person has confirmed it.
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

/** The bid on paper that this input corrects. Undefined for all other input. */
export function findCorrectedBid({ offers }: Purchase, input: Correcting) {
  const offer = offers.get(correctedId(input) ?? '');
  return offer?.paperHash === undefined ? undefined : offer;
}

/** Once the other bids are known, a correction has to cite the same paper, so that it can't be a new bid. */
export const isFairToBidders: PurchaseRule<BidInput> = (purchase, command, known) => {
  const corrected = findCorrectedBid(purchase, command.data);
  const invited = purchase.tender?.supplierIds ?? [];
  if (!corrected || areBidsSealed(purchase.tender)) return undercutsNoKnownBid(purchase, command, known);
  const { supplierId, evidence } = command.data;
  if (!invited.includes(supplierId)) return inputRefusal('supplierId', 'must be a supplier that was invited to bid');
  return evidence.sha256 === corrected.paperHash
    ? undefined
    : inputRefusal('evidence', 'must be the paper of the corrected bid, since the other bids are known');
};
