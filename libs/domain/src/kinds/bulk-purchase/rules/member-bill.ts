// Turns a member's parts of suppliers' invoices into the lines and the tax of its bill. An "allocation" shares some
// invoices among the members, and a purchase can have several. `salesTax` is set if the association is registered for
// tax. It then charges tax itself. Otherwise it passes the supplier's tax on as a cost.
import { money, type EnterpriseId, type Money, type Quantity, sumMinor } from '@jointly/kernel';
import { correctingTaxes, reverseBilledLine, sumLines } from '../../../billing/correction';
import { addTax, buildReliefLines } from '../../../billing/member-bill';
import type { BilledLine } from '../../../invoices/content';
import type { AllocatedLine } from '../events/schemas';
import { memberCostOf } from '../state/evolve/settlement';
import type { Purchase } from '../state/purchase';
import { listResoldParts } from '../state/supplier-tax';

export interface MemberAllocation {
  readonly enterpriseId: EnterpriseId;
  readonly acceptedQuantity: Quantity;
  readonly lines: AllocatedLine[];
  /** The amount above the member's maximum price, which it does not pay. */
  readonly relief: Money;
  readonly amount: Money;
  /** Tax that is added, if there is a rate. */
  readonly tax?: Money;
}

/** Adds negative lines for what exceeds the maximum price: -10 if the costs are 110 and 100 are charged. */
function withRelief({ purchaseId, currency }: Purchase, costs: readonly BilledLine[], charged: number) {
  const relief = money(sumMinor(costs) - charged, currency);
  const causes = sumLines(costs).filter(({ minor }) => minor > 0);
  return relief.minor === 0 || causes.length === 0
    ? costs
    : [...costs, ...buildReliefLines(relief, causes, purchaseId)];
}

/**
 * Calculates what an allocation adds to a member's bill. A registered association bills the difference between the
 * whole bill before and after, so that tax is rounded once. At 10 %, two parts of 1.04 bear 0.10 and then 0.11.
 */
export function billMember(purchase: Purchase, member: MemberAllocation, salesTax: string | undefined) {
  const { enterpriseId, lines, relief, amount } = member;
  if (salesTax === undefined) {
    const costs = lines.map((part) => {
      const tax = part.tax?.minor ?? 0;
      return { kind: part.kind, minor: part.amount.minor - tax, tax };
    });
    const bill = addTax([...costs, { kind: 'RELIEF', minor: -relief.minor }], {});
    return { lines: sumLines(bill.lines), taxes: [], tax: money(0, amount.currency) };
  }
  const earlier = memberCostOf(purchase, enterpriseId);
  // `resold` has the earlier costs by kind and rate. It is absent before the first bill, and if the terms state no
  // rate. In that case everything has the association's own rate.
  const earlierCosts = earlier.resold ?? [{ kind: 'GOODS', minor: earlier.cost.minor, taxRate: salesTax }];
  const costs = [...earlierCosts, ...listResoldParts(purchase, lines, salesTax)];
  const before = withRelief(purchase, earlierCosts, earlier.charged.minor);
  const after = addTax(withRelief(purchase, costs, earlier.charged.minor + amount.minor), { salesTax });
  const tax = after.tax - earlier.tax.minor;
  const hasOneRate = purchase.terms.taxRate === undefined;
  return {
    lines: sumLines([...after.lines, ...before.map(reverseBilledLine)]),
    taxes: hasOneRate ? [{ rate: salesTax, net: amount.minor, tax }] : correctingTaxes(before, after.lines),
    tax: money(tax, amount.currency),
  };
}
