// How the verification of a baseline changes the state of a purchase.
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { RecordedBulkPurchaseEvent } from '../../events';
import { frozenBaselines } from '../baseline';
import type { Purchase } from '../purchase';

/**
 * Marks a baseline as verified. If it is a correction, the wrong baseline is removed. The prices of buying alone
 * are looked up again for every commitment.
 */
export function withVerifiedBaseline(
  purchase: Purchase,
  { data }: RecordedBulkPurchaseEvent<'BaselineVerified'>,
): Purchase {
  const { corrects: _, ...baseline } = getOrThrow(purchase.baselines, data.baselineId);
  const baselines = purchase.baselines.set(data.baselineId, { ...baseline, status: 'VERIFIED' });
  const corrected = { ...purchase, baselines: baselines.delete(data.corrects ?? '') };
  const commitments = purchase.commitments.map((commitment, member) => ({
    ...commitment,
    baselines: frozenBaselines(corrected, member, commitment.quantity),
  }));
  return { ...corrected, commitments };
}
