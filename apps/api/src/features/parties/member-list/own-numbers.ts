// The member numbers in an association's own list. No two members end up with the same one.
import { memberNumberKey } from '@jointly/tables';
import { fitsNumber } from './likeness';
import type { Listed } from './listed-member';
import { maxSuggestions, type Plan } from './plan';
import type { KnownMember, Register } from './register';

/** Finds the member that has the row's member number, and fits the row. It may be stored as a registration number. */
export async function findNumberedMember(row: Listed, register: Register): Promise<KnownMember | undefined> {
  if (!row.memberNumber) return undefined;
  const holders = [register.withMemberNumber(row.memberNumber), await register.withNumber(row.memberNumber)];
  return holders.find((holder) => holder && fitsNumber(row, holder));
}

const renumbers = (plan: Plan) => plan.is === 'KNOWN' && 'memberNumber' in plan.differences.entry;

/**
 * Makes a row unclear if an earlier row has its member number, or another member keeps it. A number that Jointly gave
 * yields to the list once the coordinator has said who the row is. `displacedIds` has its holder at the row's index.
 */
export function withDistinctNumbers(
  rows: readonly Listed[],
  plans: readonly Plan[],
  register: Register,
): { numberedPlans: Plan[]; displacedIds: (string | undefined)[] } {
  const renumberedIds = new Set(plans.filter(renumbers).flatMap((plan) => ('known' in plan ? plan.known.id : [])));
  const givenNumbers = new Set<string>();
  const displacedIds: string[] = [];
  const numberedPlans = plans.map((plan, index): Plan => {
    const { memberNumber, isNew, id } = rows[index] ?? {};
    if (!memberNumber) return plan;
    const holder = register.withMemberNumber(memberNumber);
    // The answer to an unclear row can take the number from its holder, so the question names the holder too.
    if (plan.is === 'UNCLEAR' && holder && !renumberedIds.has(holder.id) && !plan.like.includes(holder))
      return { ...plan, like: [...plan.like.slice(0, maxSuggestions - 1), holder] };
    if (plan.is !== 'NEW' && !renumbers(plan)) return plan;
    const like = 'known' in plan ? [plan.known] : [];
    const key = memberNumberKey(memberNumber);
    if (givenNumbers.has(key)) return { is: 'UNCLEAR', why: 'NUMBER_OF_ANOTHER', like };
    givenNumbers.add(key);
    if (!holder || renumberedIds.has(holder.id)) return plan;
    if (holder.hasOwnNumber || !(isNew || id))
      return { is: 'UNCLEAR', why: 'NUMBER_OF_ANOTHER', like: [...like, holder] };
    displacedIds[index] = holder.id;
    return plan;
  });
  // A member whose row became unclear keeps its number, so that no other row can have it.
  const isSettled = numberedPlans.filter(renumbers).length === plans.filter(renumbers).length;
  return isSettled ? { numberedPlans, displacedIds } : withDistinctNumbers(rows, numberedPlans, register);
}
