// Which shares can still be corrected, and a consortium after such a correction.
import type { DataOfType, EnterpriseId } from '@jointly/kernel';
import { getOrThrow, updateOrThrow } from '../../../framework/get-or-throw';
import type { ConsortiumEvent } from '../events';
import type { Consortium } from './consortium';

/**
 * Lists the member's bills (charges) whose number of shares can be corrected. Bills of which nothing is paid come
 * first. Otherwise they are in the order of their ids.
 */
export const correctableCharges = ({ charges }: Consortium, id: EnterpriseId) =>
  charges
    .filter(({ enterpriseId, isCorrectable }) => isCorrectable && enterpriseId === id)
    .sortBy(({ amount, open }, chargeId) => {
      const isNothingPaid = open.minor === amount.minor;
      const rank = isNothingPaid ? 0 : 1;
      return `${rank} ${chargeId}`;
    });

/**
 * Marks a member's shares as no longer correctable, because accounts, a payout or a transfer rest on their number.
 * Without an `id`, it marks the shares of all members.
 */
export const withFinalShares = (consortium: Consortium, id?: EnterpriseId): Consortium => ({
  ...consortium,
  charges: consortium.charges.map((charge) =>
    id === undefined || id === charge.enterpriseId ? { ...charge, isCorrectable: false } : charge,
  ),
});

export function withCorrectedShares(
  consortium: Consortium,
  { enterpriseId, chargeId, correctionId, shares, amount, open }: DataOfType<ConsortiumEvent, 'SharesCorrected'>,
): Consortium {
  const removedShares = getOrThrow(consortium.charges, chargeId).shares - shares;
  return {
    ...consortium,
    shares: consortium.shares.update(enterpriseId, 0, (held) => held - removedShares),
    charges: updateOrThrow(consortium.charges, chargeId, { correctionId, shares, amount, open }),
  };
}

export function withCorrectedVotes(
  consortium: Consortium,
  { meetingId, enterpriseId, votes }: DataOfType<ConsortiumEvent, 'VotesOfMemberCorrected'>,
): Consortium {
  const { opened } = getOrThrow(consortium.meetings, meetingId);
  if (!opened) return consortium;
  const corrected = { ...opened, electorate: opened.electorate.set(enterpriseId, votes) };
  return { ...consortium, meetings: updateOrThrow(consortium.meetings, meetingId, { opened: corrected }) };
}
