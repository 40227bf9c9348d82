// A funding raises the money for a campaign from members and grantors. That money is "held": the books show it as an
// advance until the campaign's last day (`tradedAt`), on which it is "released" and becomes income. What a funding
// posts after the campaign's end counts on that day at once.
//
// This file gives the funding's events the fields from which `accounts/settlement/held-amounts.ts` posts that.
import { sumBy } from 'es-toolkit';
import { money, type Money } from '@jointly/kernel';
import type { Funding } from './state';

/** Returns the field `isHeld`, if it applies, for an event that changes what a member or a grantor owes. */
export const markIfHeld = ({ isHeld }: Funding) => isHeld && { isHeld };

/**
 * Returns the field `released` when the campaign ends for the first time: all that members and grantors owe by then.
 */
export function releaseHeldMoney(funding: Funding) {
  const { contributions, grants, target, isHeld, tradedAt } = funding;
  const sumOwed = (givers: Iterable<{ readonly owed?: Money }>) =>
    money(
      sumBy([...givers], ({ owed }) => owed?.minor ?? 0),
      target.currency,
    );
  const released = { contributions: sumOwed(contributions.values()), grants: sumOwed(grants.values()) };
  return isHeld === true && !tradedAt && { released };
}
