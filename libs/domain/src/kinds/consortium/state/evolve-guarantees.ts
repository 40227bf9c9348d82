// How the events of guarantees change a consortium's state.
import { addMoney, ifSet, money, orThrow, subtractMoney, type DataOfType, type Money } from '@jointly/kernel';
import { Map } from 'immutable';
import { getOrThrow, updateOrThrow } from '../../../framework/get-or-throw';
import type { ConsortiumEvent } from '../events';
import type { Consortium } from './consortium';
import { withAccounts } from './changed-accounts';
import { redemptionValue } from './share-value';

/**
 * Sets the outstanding debt of a guarantee, which ends when the debt is zero. The guarantee is read from
 * `earlierGuarantees`, which keeps it as it was before the last record. So a correction can restore an ended guarantee.
 */
export function withDebt(
  consortium: Consortium,
  { guaranteeId, debt }: { guaranteeId: string; debt: Money },
): Consortium {
  const { guarantees, earlierGuarantees = Map() } = consortium;
  const guarantee = { ...getOrThrow(earlierGuarantees, guaranteeId), debt };
  return {
    ...consortium,
    guarantees: debt.minor === 0 ? guarantees.delete(guaranteeId) : guarantees.set(guaranteeId, guarantee),
  };
}

/** Books the loss from a creditor's claim, and remembers what a withdrawal of the claim has to restore. */
export function withCalledGuarantee(
  consortium: Consortium,
  { guaranteeId, amount, open: owedByMember, reserves, perShare }: DataOfType<ConsortiumEvent, 'GuaranteeCalled'>,
): Consortium {
  const afterLoss = withAccounts(consortium, ({ netAssets }) => ({
    netAssets: subtractMoney(netAssets, owedByMember),
    reserves,
    perShare,
  }));
  const reservesBefore = consortium.accounts?.reserves.minor ?? 0;
  const loss = { all: owedByMember.minor, fromReserves: reservesBefore - reserves.minor };
  const claim = { guaranteeId, amount, perShareBefore: redemptionValue(consortium, 1), forfeit: consortium.forfeit };
  return {
    ...afterLoss,
    guarantees: updateOrThrow(consortium.guarantees, guaranteeId, { claimed: owedByMember, loss }),
    claims: [...(consortium.claims ?? []), claim],
    forfeit: undefined,
  };
}

/**
 * Books what a member pays back after the consortium paid its debt. The money first refills the reserves, as far as
 * they bore the loss. If they bore 300 of a loss of 500, a first repayment of 400 adds 400 to the net assets, of which
 * 300 are reserves.
 */
export function withRecovery(
  consortium: Consortium,
  { guaranteeId, amount, open: owedByMember, waived }: DataOfType<ConsortiumEvent, 'GuaranteeRecovered'>,
): Consortium {
  const { all, fromReserves } = orThrow(
    getOrThrow(consortium.guarantees, guaranteeId).loss,
    'the loss from a called guarantee',
  );
  const repaid = all - owedByMember.minor - (waived?.minor ?? 0);
  const returnedBefore = Math.min(fromReserves, repaid - amount.minor);
  const toReserves = money(Math.min(fromReserves, repaid) - returnedBefore, amount.currency);
  const loss = { all, fromReserves, ...ifSet({ waived: waived?.minor }) };
  return {
    ...withAccounts(consortium, ({ netAssets, reserves }) => ({
      netAssets: addMoney(netAssets, amount),
      reserves: addMoney(reserves, toReserves),
    })),
    guarantees: updateOrThrow(consortium.guarantees, guaranteeId, { claimed: owedByMember, loss }),
  };
}
