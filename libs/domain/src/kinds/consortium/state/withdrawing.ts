// Two things can be withdrawn if they were recorded by mistake: an officer's decision to spend or to borrow, and a
// creditor's claim under a guarantee. This file says when that is possible, and restores the state from before.
import { Map } from 'immutable';
import { addMoney, money, partId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { Motion, RecordedConsortiumEvent } from '../events';
import type { Claim, Consortium } from './consortium';

/** Derives the id of a loan from the id of the decision to borrow it. */
export const loanItemId = (decisionId: string): string => partId('loan', decisionId, 'lender');

/** Lists the officers' decisions to spend since the last accounts, and their loans that are not paid out yet. */
export const withdrawableDecisions = ({ officerDecisions = Map(), loans }: Consortium): Map<string, Motion> =>
  officerDecisions.filter(({ subject }, id) => subject === 'SPEND' || loans.has(loanItemId(id)));

/**
 * Returns the claim that can be withdrawn, if any. Only the last claim can, since each claim is paid from what the
 * earlier ones left. A claim also stands if a founder lost unpaid shares by it, since their charge is cancelled.
 */
export function withdrawableClaim({ claims = [] }: Consortium): Claim | undefined {
  const lastClaim = claims.at(-1);
  return lastClaim?.forfeit?.wasUnpaid ? undefined : lastClaim;
}

export function withoutDecision(
  { officerDecisions = Map(), ...consortium }: Consortium,
  { decisionId, motion: { subject, amount } }: RecordedConsortiumEvent<'OfficerDecisionWithdrawn'>['data'],
): Consortium {
  const { loans, bookSurplus } = consortium;
  const restoresSurplus = subject === 'SPEND' && amount !== undefined && bookSurplus !== undefined;
  return {
    ...consortium,
    officerDecisions: officerDecisions.delete(decisionId),
    loans: loans.delete(loanItemId(decisionId)),
    ...(restoresSurplus && { bookSurplus: bookSurplus + amount.minor }),
  };
}

/** Undoes the last claim: the member gets its shares back, and the loss returns to the net assets and the reserves. */
export function withoutLastClaim(consortium: Consortium): Consortium {
  const { claims = [], guarantees, earlierGuarantees = Map(), accounts, currency } = consortium;
  const claim = claims.at(-1);
  if (!claim || !accounts) return consortium;
  const guarantee = getOrThrow(guarantees, claim.guaranteeId);
  const { claimed = money(0, currency), loss = { all: 0, fromReserves: 0 } } = guarantee;
  // What the member has repaid is back in the net assets and the reserves already.
  const unrecovered = money(claimed.minor + (loss.waived ?? 0), currency);
  const repaidMinor = loss.all - unrecovered.minor;
  const toReserves = Math.max(0, loss.fromReserves - repaidMinor);
  return {
    ...withSharesBack(consortium, claim),
    claims: claims.slice(0, -1),
    guarantees: guarantees.delete(claim.guaranteeId),
    earlierGuarantees: earlierGuarantees.delete(claim.guaranteeId),
    accounts: {
      ...accounts,
      netAssets: addMoney(accounts.netAssets, unrecovered),
      reserves: addMoney(accounts.reserves, money(toReserves, currency)),
      perShare: claim.perShareBefore,
    },
  };
}

function withSharesBack(consortium: Consortium, { forfeit }: Claim): Consortium {
  if (!forfeit) return consortium;
  const { enterpriseId, redemptionId, shares, leavesAt } = forfeit;
  return {
    ...consortium,
    shares: consortium.shares.update(enterpriseId, 0, (held) => held + shares),
    redeemed: consortium.redeemed.delete(redemptionId),
    leaving: leavesAt ? consortium.leaving.set(enterpriseId, leavesAt) : consortium.leaving,
  };
}
