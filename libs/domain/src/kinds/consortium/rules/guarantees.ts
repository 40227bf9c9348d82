// How much a consortium may guarantee, and who bears the loss if it has to pay.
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
 * The guarantee fund: capital that is paid and not about to be withdrawn, and the reserves. `leaving` is a member whose
 * capital would go with the decision that is being checked.
 */
function guaranteeFund(consortium: Consortium, leaving?: EnterpriseId): Money {
  const { shares, leaving: alreadyLeaving, accounts, currency } = consortium;
  const staying = [...shares.keys()].filter((id) => id !== leaving && !alreadyLeaving.has(id));
  const paidSharesOfStaying = sumBy(staying, (id) => paidShares(consortium, id));
  const paidIn = redemptionValue(consortium, paidSharesOfStaying);
  return money(paidIn.minor + (accounts?.reserves.minor ?? 0), currency);
}

/**
 * The refusal if all guarantees would be too high for the fund, with a new one of `added` minor units or without the
 * capital of a member that is `leaving`. This is not checked when a guarantee is called, since it is always paid.
 */
export function leverageRefusal(consortium: Consortium, added: number, leaving?: EnterpriseId): Refusal | undefined {
  const total = outstandingGuarantees(consortium) + added;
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
 * How a loss is covered: first by the member's own contribution, then by the surplus, then by the reserves, and then by
 * all others in proportion to their shares.
 */
export function coverLoss(consortium: Consortium, guarantee: Guarantee) {
  const { currency, accounts } = consortium;
  const valueOfShare = redemptionValue(consortium, 1);
  // Founders' shares that are not paid have no value, so `sharesWithValue` leaves them out.
  const ownShares = sharesWithValue(consortium, guarantee.enterpriseId);
  const aboveOwnShares = Math.max(0, guaranteedAmount(guarantee).minor - redemptionValue(consortium, ownShares).minor);
  const aboveSurplus = Math.max(0, aboveOwnShares - freeSurplus(consortium).minor);
  const reserves = accounts?.reserves.minor ?? 0;
  const otherShares = sharesWithValue(consortium) - ownShares;
  const lossPerShare = amountPerShare(consortium, Math.max(0, aboveSurplus - reserves), otherShares)
    .ceil()
    .toNumber();
  return {
    /** The part of the loss that the member's own contribution does not cover. */
    open: money(aboveOwnShares, currency),
    /** The reserves that are left after the loss. */
    reserves: money(Math.max(0, reserves - aboveSurplus), currency),
    /** The value of one share after the loss. */
    perShare: money(Math.max(0, valueOfShare.minor - lossPerShare), currency),
  };
}
