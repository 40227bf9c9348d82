// Shares invoices among the members, by the methods in the terms of the purchase. Example: two members received 30 kg
// and 70 kg. Freight of 50.00 costs them 15.00 and 35.00 if it is shared by quantity, and 25.00 each if shared equally.
import {
  addMoney,
  Decimal,
  getOrAdd,
  groupBy,
  money,
  quantityFromDecimal,
  subtractMoney,
  sumMoney,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { billMember, type MemberAllocation } from './member-bill';
import { planPasses, type Pass } from './passes';
import { getOrThrow } from '../../../framework/get-or-throw';
import { calculateMaximumCharge } from './maximum-charge';
import { toMoney } from './bounds';
import { sortedById } from './pricing';
import { sumNetOfLines } from './tax';
import type { AllocatedLine } from '../events/schemas';
import type { Accepted, Invoice, Purchase } from '../state/purchase';
import { memberCostOf } from '../state/evolve/settlement';
import { listBilledReturns, sumReturned } from '../state/returns';

/** The members' amounts and the association's part add up exactly to the invoices' total plus the association's fee. */
export interface Allocation {
  readonly invoiceIds: string[];
  readonly total: Money;
  readonly fee: Money;
  readonly members: readonly MemberAllocation[];
  /**
   * Costs that the terms assign to nobody: what exceeds members' maximum prices, or everything if nothing was accepted.
   */
  readonly excess: Money;
  /** The excess and the cost of the surplus. */
  readonly borneByAssociation: Money;
}

/** Invoices that are not shared yet, and voided invoices whose costs were not reversed yet. */
export function unallocatedInvoices({ invoices }: Purchase): string[] {
  const pendingById = invoices.filter(({ allocationId, voided }) => {
    const isShared = allocationId !== undefined;
    return voided ? isShared : !isShared;
  });
  return [...pendingById.keys()];
}

/**
 * Lists the invoices that were shared by quantities which have changed since. `sharedBefore` has the old quantities,
 * and `sharedBy` is absent until the invoice is shared by the new ones.
 */
export function invoicesToShareAgain({ invoices }: Purchase): string[] {
  const outdatedById = invoices.filter(({ voided, sharedBefore, sharedBy }) => !voided && sharedBefore && !sharedBy);
  return [...outdatedById.keys()];
}

/**
 * Whether the newly accepted quantity moves shared invoices between the association and the members. The association
 * bears an invoice while no member gets goods. `sharedBy` has the members' quantities by which an invoice was shared.
 */
export function changesWhoPays({ invoices }: Purchase, accepted: Decimal): boolean {
  const hasTakers = accepted.gt(0);
  const hadTakers = ({ accepted: memberQuantities }: Accepted): boolean =>
    memberQuantities?.some(({ value }) => value !== '0') === true;
  return invoices.some(
    ({ voided, sharedBy }) => !voided && sharedBy !== undefined && hadTakers(sharedBy) !== hasTakers,
  );
}

/**
 * Whether the invoice was shared by quantities that have changed since (`sharedBefore`). Its allocation then takes back
 * the members' old parts, and charges the new ones.
 */
export const isSharedAgain = ({ voided, sharedBefore }: Invoice): boolean => !voided && sharedBefore !== undefined;

/** Each member's part of these invoices, or of all invoices that are not shared yet. */
export function allocateInvoices(
  purchase: Purchase,
  invoiceIds: readonly string[] = unallocatedInvoices(purchase),
  taxRate?: string,
): Allocation {
  const { currency } = purchase;
  // A pass divides one invoice into the members' `parts`. A new invoice has one pass, and a voided one has a negative
  // pass. An invoice that is shared again has both, the negative one first.
  const passes = invoiceIds.flatMap((invoiceId) => planPasses(purchase, invoiceId));
  const linesByMember = new Map<EnterpriseId, AllocatedLine[]>();
  for (const { enterpriseId, ...line } of passes.flatMap(({ parts }) => parts))
    getOrAdd(linesByMember, enterpriseId, () => []).push(line);
  const isCorrection = invoiceIds.every((id) => isSharedAgain(getOrThrow(purchase.invoices, id)));
  // If invoices are only shared again, members whose part stays the same get no bill.
  const billedMembers = sortedById(linesByMember).filter(
    ([id, memberLines]) => !isCorrection || changesPart(memberLines) || changesFreePart(passes, id),
  );
  const returns = listBilledReturns(purchase, invoiceIds);
  const members = billedMembers.map(([id, memberLines]) => {
    const ownReturns = returns.filter(({ returned }) => returned?.some(({ enterpriseId }) => enterpriseId === id));
    const member = calculateMemberAllocation(purchase, id, memberLines, ownReturns);
    return taxRate === undefined ? member : { ...member, tax: billMember(purchase, member, taxRate).tax };
  });
  const sum = (amounts: Money[]): Money => sumMoney(amounts, currency);
  const fee = money(
    sumBy(passes, (pass) => pass.fee),
    currency,
  );
  const total = money(sumBy(passes, ({ cost }) => cost) + fee.minor, currency);
  const charged = sum(members.map(({ amount }) => amount));
  const excess = members.length > 0 ? sum(members.map(({ relief }) => relief)) : total;
  return {
    invoiceIds: [...invoiceIds],
    total,
    fee,
    members,
    excess,
    borneByAssociation: subtractMoney(total, charged),
  };
}

/**
 * Whether sharing invoices again changes a member's part. Each invoice line occurs in `lines` up to twice: first
 * negative, to take back the old part, and then with the new part.
 */
function changesPart(lines: readonly AllocatedLine[]): boolean {
  const byLine = groupBy(lines, ({ invoiceId, lineId }) => `${invoiceId}/${lineId}`);
  return [...byLine.values()].some(([takenBack, charged]) => {
    if (!takenBack || !charged) return true;
    return takenBack.weight !== charged.weight || takenBack.amount.minor + charged.amount.minor !== 0;
  });
}

const changesFreePart = (passes: readonly Pass[], member: EnterpriseId): boolean =>
  new Set(passes.map(({ free }) => free?.get(member)?.value ?? '0')).size > 1;

/**
 * Calculates what one member is charged for its lines. Over all allocations, a member pays at most its maximum
 * charge. Example: with a maximum of 100.00, of which 90.00 was charged before, new lines
 * of 25.00 give an `amount` of 10.00 and a `relief` of 15.00.
 */
function calculateMemberAllocation(
  purchase: Purchase,
  enterpriseId: EnterpriseId,
  lines: AllocatedLine[],
  returns: readonly Invoice[],
): MemberAllocation {
  const { currency, accepted, item } = purchase;
  const kept = Decimal.sub(accepted?.get(enterpriseId)?.value ?? 0, sumReturned(returns).get(enterpriseId, 0));
  const acceptedQuantity = quantityFromDecimal(Decimal.max(0, kept), item.unit);
  const cost = sumNetOfLines(lines, currency);
  const maximum = calculateMaximumCharge(purchase, enterpriseId, returns);
  const earlierCost = memberCostOf(purchase, enterpriseId);
  const totalCost = addMoney(earlierCost.cost, cost);
  // The smaller amount is taken before it becomes a number, since a maximum price may be extremely high.
  const charged = toMoney(Decimal.min(maximum, totalCost.minor), purchase);
  const amount = subtractMoney(charged, earlierCost.charged);
  return { enterpriseId, acceptedQuantity, lines, relief: subtractMoney(cost, amount), amount };
}
