// Shares invoices among the members, by the methods in the terms of the purchase. Example: two members received 30 kg
// and 70 kg. Freight of 50.00 costs them 15.00 and 35.00 if it is shared by quantity, and 25.00 each if shared equally.
// A "taker" is a member that received goods. A "pass" shares the lines of one invoice among the takers, or reverses
// that. The result is the basis of the members' bills.
import {
  addMoney,
  allocate,
  Decimal,
  getOrAdd,
  groupBy,
  money,
  orThrow,
  quantityFromDecimal,
  subtractMoney,
  sumMoney,
  type EnterpriseId,
  type Money,
  type Quantity,
} from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { calculateMaximumCharge } from './maximum-charge';
import { toMoney } from './bounds';
import { sortedById } from './pricing';
import { taxOn } from '../../../parts/tax';
import { sharedCost, sumNetOfLines } from './tax';
import { associationBook } from '../../../framework/streams';
import type { AllocatedLine } from '../events/schemas';
import type { Accepted, Invoice, Purchase } from '../state/purchase';
import { memberCostOf } from '../state/evolve/settlement';
import { listBilledReturns, sumReturned, weighHolders, findFeeRate } from '../state/returns';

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

/** The change of the tax on a member's total charge. The total is rounded once, however often costs were shared. */
function calculateAddedTax(purchase: Purchase, { enterpriseId, amount }: MemberAllocation, rate: string): Money {
  const earlierCost = memberCostOf(purchase, enterpriseId);
  return subtractMoney(taxOn(addMoney(earlierCost.charged, amount), rate), earlierCost.tax);
}

/** Each member's part of these invoices, or of all invoices that are not shared yet. */
export function allocateInvoices(
  purchase: Purchase,
  invoiceIds: readonly string[] = unallocatedInvoices(purchase),
  taxRate?: string,
): Allocation {
  const { currency } = purchase;
  const passes = invoiceIds.flatMap((invoiceId) => planPasses(purchase, invoiceId));
  const linesByMember = new Map<EnterpriseId, AllocatedLine[]>();
  for (const pass of passes) {
    for (const [id, line] of shareInvoiceLines(purchase, pass)) {
      const memberLines = getOrAdd(linesByMember, id, () => []);
      memberLines.push(line);
    }
  }
  const isCorrection = invoiceIds.every((id) => isSharedAgain(getOrThrow(purchase.invoices, id)));
  // If invoices are only shared again, members whose part stays the same get no bill.
  const billedMembers = sortedById(linesByMember).filter(
    ([id, memberLines]) => !isCorrection || changesPart(memberLines) || changesFreePart(passes, id),
  );
  const returns = listBilledReturns(purchase, invoiceIds);
  const members = billedMembers.map(([id, memberLines]) => {
    const ownReturns = returns.filter(({ returned }) => returned?.some(({ enterpriseId }) => enterpriseId === id));
    const member = calculateMemberAllocation(purchase, id, memberLines, ownReturns);
    return taxRate === undefined ? member : { ...member, tax: calculateAddedTax(purchase, member, taxRate) };
  });
  const sum = (amounts: Money[]): Money => sumMoney(amounts, currency);
  const sharedLines = passes.flatMap((pass) => pass.lines);
  const total = sum(sharedLines.map(({ lineAmount }) => lineAmount));
  const feeLines = sharedLines.filter(({ lineId }) => lineId === feeLineId);
  const fee = sum(feeLines.map(({ lineAmount }) => lineAmount));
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

const feeLineId = 'fee';

/**
 * Lists the passes over one invoice. A new invoice is shared, a voided invoice is reversed, and an invoice whose
 * quantities have changed is reversed and then shared. A reversal uses the members' quantities of the original sharing.
 */
function planPasses(purchase: Purchase, invoiceId: string): Pass[] {
  const invoice = getOrThrow(purchase.invoices, invoiceId);
  const { voided, sharedBy, sharedBefore } = invoice;
  const presentQuantities: Accepted = purchase;
  const share = (quantities: Accepted): Pass => linesToShare(purchase, invoiceId, quantities, 1);
  const reverse = (quantities: Accepted): Pass => linesToShare(purchase, invoiceId, quantities, -1);

  if (voided) return [reverse(sharedBy ?? sharedBefore ?? presentQuantities)];
  const reversals = sharedBefore ? [reverse(sharedBefore)] : [];
  return [...reversals, share(sharedBy ?? presentQuantities)];
}

/** One sharing of an invoice's lines, or the reversal of one. */
type Pass = ReturnType<typeof linesToShare>;

/** The lines of an invoice with the association's fee, and the members who share them: those that received goods. */
function linesToShare(purchase: Purchase, invoiceId: string, goods: Accepted, sign: 1 | -1) {
  const invoice = getOrThrow(purchase.invoices, invoiceId);
  const weights = weighHolders(purchase, invoice, goods);
  const takers = sortedById([...weights.delete(associationBook)] as [EnterpriseId, Decimal][]);
  const surplus = weights.get(associationBook);
  const lines = invoice.lines.map((line) => {
    const { lineId, kind } = line;
    return { lineId, kind, lineAmount: money(sign * sharedCost(invoice, line).minor, purchase.currency) };
  });
  const cost = sumMoney(
    lines.map(({ lineAmount }) => lineAmount),
    purchase.currency,
  );
  // The fee is a fraction of the cost, rounded like a tax.
  const fee = taxOn(cost, findFeeRate(purchase, invoice, goods));
  // An invoice of the association itself already is its fee.
  const isFromAssociation = invoice.supplierId === associationBook;
  const hasNoFee = fee.minor === 0 || takers.length === 0 || isFromAssociation;
  const feeLines = hasNoFee ? [] : [{ lineId: feeLineId, kind: 'FEE' as const, lineAmount: fee }];
  return {
    invoiceId,
    takers,
    surplus,
    free: goods.free,
    isReturn: Boolean(invoice.returned),
    lines: [...lines, ...feeLines],
  };
}

/** The part of each member in each line of an invoice. */
function* shareInvoiceLines(purchase: Purchase, pass: Pass): Generator<[EnterpriseId, AllocatedLine]> {
  const { purchaseId: action, terms, roundsAlike } = purchase;
  const { invoiceId, takers, surplus, lines } = pass;
  if (takers.length === 0) return;
  for (const { lineId, kind, lineAmount } of lines) {
    const method = pass.isReturn ? 'PROPORTIONAL' : terms.allocation[kind];
    const weights = new Map<string, Decimal>(
      takers.map(([id, quantity]) => [id, new Decimal(method === 'EQUAL' ? 1 : quantity)]),
    );
    // The surplus is what was accepted beyond the commitments. The association takes it, and bears its part of the
    // costs that go by quantity. It does not count as a member.
    if (surplus && method !== 'EQUAL') weights.set(associationBook, surplus);
    // The parts add up exactly. The purchase and the line determine who gets the odd cents, so an invoice that is
    // entered again moves none. Purchases of earlier releases go by the invoice's id, which their reversals must repeat.
    const tieBreaker = { action, line: `${roundsAlike ? kind : invoiceId}/${lineId}` };
    const weightList = [...weights].map(([id, weight]) => ({ id, weight }));
    const shares = allocate(lineAmount, weightList, tieBreaker);
    const driver = method === 'EQUAL' ? ('MEMBER' as const) : ('ACCEPTED_QUANTITY' as const);
    const totalWeight = weightAsText(Decimal.sum(0, ...weights.values()));
    const commonFields = { invoiceId, lineId, kind, method, driver, totalWeight, lineAmount };
    for (const [id] of takers) {
      const weight = weightAsText(orThrow(weights.get(id), 'the weight of a member'));
      const amount = orThrow(shares.get(id), 'the share of a member');
      yield [id, { ...commonFields, weight, amount }];
    }
  }
}

/** Writes a weight like the value of a quantity. The unit is not used, so it is left empty. */
const weightAsText = (weight: Decimal): string => quantityFromDecimal(weight, '').value;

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
