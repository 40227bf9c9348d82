// A campaign's contributions and grants are held until its last day; see `held-amounts.ts`. What a funding posts after
// the campaign's end is earned on that day (`tradedAt`) at once.
import { sumBy } from 'es-toolkit';
import { money, type Money } from '@jointly/kernel';
import type { Funding } from './state';

/** For an event that changes what a member or a grantor owes. */
export const markIfHeld = ({ isHeld }: Funding) => isHeld && { isHeld };

/** The first end releases all that members and grantors owe until then. */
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
