// Compares what each member got with what it was billed.
import { orderBy, sumBy } from 'es-toolkit';
import { earliest, groupBy, orThrow, type Instant } from '@jointly/kernel';
import type { BilledSupply, BillingMark } from './documents';

/** Suppliers give small discounts, and the members of a campaign choose what they contribute. */
const leastBilledShare = ({ kind }: BilledSupply): number => (kind === 'STAND' ? 0.5 : 0.9);

const fallsShort = (supply: BilledSupply): boolean =>
  supply.isOpen === true || supply.billed < leastBilledShare(supply) * supply.worth;

function findMark({ isWithdrawn, billBy, billed }: BilledSupply, now: Instant): BillingMark | null {
  if (isWithdrawn) return 'WITHDRAWN';
  if (billBy && now <= billBy) return null;
  return billed > 0 ? 'BILLED_IN_PART' : 'NOT_BILLED';
}

/** A bill above the agreed price must not hide another one that is missing, so it raises the worth. */
function addUp(supplies: readonly BilledSupply[]) {
  const got = sumBy(supplies, (supply) => Math.max(supply.worth, supply.billed));
  const billed = sumBy(supplies, (supply) => supply.billed);
  return { got, billed, unbilled: got - billed };
}

function addUpByMember(supplies: readonly BilledSupply[]) {
  const members = [...groupBy(supplies, ({ enterprise }) => enterprise)];
  const sums = members.map(([enterprise, own]) => ({ enterprise, ...addUp(own) }));
  return orderBy(sums, ['unbilled', 'got'], ['desc', 'desc']);
}

/** Returns the sums of each member, and the gaps. A round that nobody was billed for is one gap, with one mark. */
export function compareBilling(supplies: readonly BilledSupply[], now: Instant) {
  const billable = supplies.filter(({ kind, at }) => kind !== 'SALE' && (at <= now || kind === 'DUES'));
  const short = billable.filter(fallsShort).map((supply) => ({ ...supply, mark: findMark(supply, now) }));
  const gaps = [...groupBy(short, ({ actionId, kind, mark }) => `${actionId} ${kind} ${mark}`).values()].map(
    (group) => {
      const { actionId, title, kind, mark } = orThrow(group[0], 'a supply of the gap');
      const at = group.map((supply) => supply.at).reduce(earliest);
      return {
        actionId,
        title,
        kind,
        mark,
        at,
        isMarked: mark !== null,
        ...addUp(group),
        members: addUpByMember(group),
      };
    },
  );
  return { members: addUpByMember(billable), gaps: orderBy(gaps, ['isMarked', 'unbilled'], ['desc', 'desc']) };
}
