// How much a consortium may guarantee, and who bears the loss if it has to pay. A guarantee covers a part of a member's
// debt: 7/10 of 1,000 are 700. The statutes limit the sum of all guarantees to a multiple of the guarantee fund. A
// guarantee is "called" when the creditor claims it, and has a `claimed` amount from then on.
import { sumBy } from 'es-toolkit';
import { money, type EnterpriseId, type Money, type Refusal } from '@jointly/kernel';
import type { Rule } from '../../../book-owner/schemas';
import { ruleOn } from '../../../book-owner/statutes';
import { refusal } from '../refusals';
import { sharesWithValue, type Consortium, type Guarantee } from '../state/consortium';
import { fractionOfAmount } from '../state/statutes';
import { paidShares } from './members';
import { redemptionValue, freeSurplus, amountPerShare } from '../state/share-value';

export const guaranteedAmount = ({ debt, part }: Pick<Guarantee, 'debt' | 'part'>): Money =>
  fractionOfAmount(debt, { value: part });

/** The id of the item on the member’s account that says what it owes for a guarantee that was called. */
export const claimItemId = (guaranteeId: string): string => `${guaranteeId}_claim`;

/** The sum of all guarantees that were not called, in minor units. A call turns a guarantee into a debt. */
const outstandingGuarantees = ({ guarantees }: Consortium): number =>
  sumBy([...guarantees.values()], (guarantee) => (guarantee.claimed ? 0 : guaranteedAmount(guarantee).minor));

/**
 * Calculates the guarantee fund: the value of the paid shares of all members that stay, plus the reserves. `leaving` is
 * a member that would leave by the decision that is being checked.
 */
function guaranteeFund(consortium: Consortium, leaving?: EnterpriseId): Money {
  const { shares, leaving: alreadyLeaving, accounts, currency } = consortium;
  const stayingMembers = [...shares.keys()].filter((id) => id !== leaving && !alreadyLeaving.has(id));
  const paidSharesOfStaying = sumBy(stayingMembers, (id) => paidShares(consortium, id));
  const paidCapital = redemptionValue(consortium, paidSharesOfStaying);
  return money(paidCapital.minor + (accounts?.reserves.minor ?? 0), currency);
}

/**
 * Returns the refusal if all guarantees together would be too high for the fund. `addedCover` is a further guaranteed
 * amount in minor units. `leaving` is a member whose capital would leave the fund. A called guarantee is always paid,
 * so a call does not check this limit.
 */
export function leverageRefusal(
  consortium: Consortium,
  addedCover: number,
  leaving?: EnterpriseId,
): Refusal | undefined {
  const total = outstandingGuarantees(consortium) + addedCover;
  if (total === 0) return undefined;
  // Without this rule in the statutes, a consortium can guarantee nothing.
  const limit: Rule | undefined = ruleOn(consortium, 'GUARANTEES_UP_TO');
  const highestTotal = limit
    ? fractionOfAmount(guaranteeFund(consortium, leaving), limit)
    : money(0, consortium.currency);
  return total <= highestTotal.minor
    ? undefined
    : refusal('GUARANTEES_TOO_HIGH', { most: highestTotal, clause: limit?.clause ?? 'no rule' });
}

/**
 * Calculates who bears the loss from a called guarantee. The member's own shares bear it first, then the free surplus,
 * and then the reserves. The rest lowers the value of all other members' shares.
 */
export function coverLoss(consortium: Consortium, guarantee: Guarantee) {
  const { currency, accounts } = consortium;
  const valueOfShare = redemptionValue(consortium, 1);
  // Founders' shares that are not paid have no value, so `sharesWithValue` leaves them out.
  const ownShares = sharesWithValue(consortium, guarantee.enterpriseId);
  const lossAfterOwnShares = Math.max(
    0,
    guaranteedAmount(guarantee).minor - redemptionValue(consortium, ownShares).minor,
  );
  const lossAfterSurplus = Math.max(0, lossAfterOwnShares - freeSurplus(consortium).minor);
  const reserves = accounts?.reserves.minor ?? 0;
  const otherShares = sharesWithValue(consortium) - ownShares;
  const lossPerShare = amountPerShare(consortium, Math.max(0, lossAfterSurplus - reserves), otherShares)
    .ceil()
    .toNumber();
  return {
    /** The part of the loss that the member's own contribution does not cover. */
    open: money(lossAfterOwnShares, currency),
    /** The reserves that are left after the loss. */
    reserves: money(Math.max(0, reserves - lossAfterSurplus), currency),
    /** The value of one share after the loss. */
    perShare: money(Math.max(0, valueOfShare.minor - lossPerShare), currency),
  };
}
