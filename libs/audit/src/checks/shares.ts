// Checks how invoices are shared among members.
import type { AllocatedLine, BulkPurchaseEvent } from '@jointly/domain';
import { Decimal } from '@jointly/kernel';
import type { Invariant } from './check';

/** What is still to be charged for an invoice: to how many members, and how much, in minor units of the currency. */
interface Allocation {
  readonly members: number;
  readonly minor: number;
}

/**
 * Checks that each member is charged its share of every invoice line, and that the charges add up to the invoice.
 * `CostsAllocated` states the total and the number of members. One `MemberCostAllocated` follows for each member.
 */
export function shares(): Invariant<BulkPurchaseEvent> {
  const remainderByAllocation = new Map<string, Allocation>();
  return ({ type, data }) => {
    if (type === 'CostsAllocated') {
      const { allocationId, total, borneByAssociation, members } = data;
      remainderByAllocation.set(allocationId, { members, minor: total.minor - borneByAssociation.minor });
    }
    if (type !== 'MemberCostAllocated') return [];
    const { allocationId, lines, amount, enterpriseId } = data;
    const remainderBefore = remainderByAllocation.get(allocationId);
    const remainder = remainderBefore && {
      members: remainderBefore.members - 1,
      minor: remainderBefore.minor - amount.minor,
    };
    if (remainder) remainderByAllocation.set(allocationId, remainder);
    const faults = lines
      .filter((part) => !isExact(part))
      .map(({ lineId }) => `${enterpriseId} is charged too much or too little of ${lineId}`);
    if (remainder?.members === 0 && remainder.minor !== 0)
      faults.push(`the members’ charges differ from the total by ${remainder.minor}`);
    return faults;
  };
}

/**
 * Whether the amount is less than one minor unit off the exact share, or less than two if its tax was rounded apart.
 */
function isExact({ weight, totalWeight, lineAmount, amount, tax }: AllocatedLine): boolean {
  const exactShare = new Decimal(lineAmount.minor).times(weight).div(totalWeight);
  const difference = exactShare.minus(amount.minor).abs();
  return difference.lt(tax ? 2 : 1);
}
