// Which claims and decisions can still be withdrawn, and what a withdrawal restores.
import { Map } from 'immutable';
import { addMoney, money, partId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { Motion, RecordedConsortiumEvent } from '../events';
import type { Claim, Consortium } from './consortium';

/** The id of the loan that a decision leads to. There is only one, so its part of the decision has a fixed name. */
export const loanItemId = (decisionId: string): string => partId('loan', decisionId, 'lender');

/** The decisions of officers to spend since the last accounts, and to borrow what is not paid out yet. */
export const withdrawableDecisions = ({ officerDecisions = Map(), loans }: Consortium): Map<string, Motion> =>
  officerDecisions.filter(({ subject }, id) => subject === 'SPEND' || loans.has(loanItemId(id)));

/**
 * Each claim is covered by what the earlier ones left, so only the last one can be withdrawn. Unpaid shares of a
 * founder can't be given back, since their charge is cancelled.
 */
export function withdrawableClaim({ claims = [] }: Consortium): Claim | undefined {
  const last = claims.at(-1);
  return last?.forfeit?.wasUnpaid ? undefined : last;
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

export function withoutLastClaim(consortium: Consortium): Consortium {
  const { claims = [], guarantees, earlierGuarantees = Map(), accounts, currency } = consortium;
  const claim = claims.at(-1);
  if (!claim || !accounts) return consortium;
  const guarantee = getOrThrow(guarantees, claim.guaranteeId);
  const { claimed = money(0, currency), loss = { all: 0, fromReserves: 0 } } = guarantee;
  // What the member has repaid is back in the net assets and the reserves already.
  const repaid = loss.all - claimed.minor;
  const toReserves = Math.max(0, loss.fromReserves - repaid);
  return {
    ...withSharesBack(consortium, claim),
    claims: claims.slice(0, -1),
    guarantees: guarantees.delete(claim.guaranteeId),
    earlierGuarantees: earlierGuarantees.delete(claim.guaranteeId),
    accounts: {
      ...accounts,
      netAssets: addMoney(accounts.netAssets, claimed),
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
