// A "pass" shares the lines of one invoice among the members that received goods (the "takers"), or reverses that.
// The "holders" are the takers and, if goods are left over, the association.
//
// Example: an invoice has goods of 100.00 and 7.00 of tax that can't be reclaimed, and the fee is 5 %. A member that
// received 30 of 100 kg pays 32.10 of it. If the terms state a rate of tax, its fee is 5 % of its own 30.00. Otherwise
// the members share a fee of 5 % of 107.00.
import {
  addMoney,
  allocate,
  Decimal,
  groupBy,
  money,
  orThrow,
  quantityFromDecimal,
  type EnterpriseId,
  sumAmounts,
} from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import type { Map } from 'immutable';
import { calculateFee } from '../../../billing/member-bill';
import { sumSupplierTax } from '../state/supplier-tax';
import { getOrThrow } from '../../../framework/get-or-throw';
import { sharedCost } from './tax';
import { associationBook } from '../../../framework/streams';
import type { AllocatedLine } from '../events/schemas';
import type { Accepted, Purchase } from '../state/purchase';
import { weighHolders, findFeeRate } from '../state/returns';

const feeLine = { lineId: 'fee', kind: 'FEE' } as const;

/**
 * Lists the passes over one invoice. A new invoice is shared, a voided invoice is reversed, and an invoice whose
 * quantities have changed is reversed and then shared. A reversal uses the members' quantities of the original sharing.
 */
export function planPasses(purchase: Purchase, invoiceId: string): Pass[] {
  const invoice = getOrThrow(purchase.invoices, invoiceId);
  // `sharedBy` has the quantities by which the invoice is shared. If they change, they move to `sharedBefore`, and
  // `sharedBy` is absent until the invoice is shared again.
  const { voided, sharedBy, sharedBefore } = invoice;
  const presentQuantities: Accepted = purchase;
  const share = (quantities: Accepted): Pass => makePass(purchase, invoiceId, quantities, 1);
  const reverse = (quantities: Accepted): Pass => makePass(purchase, invoiceId, quantities, -1);

  if (voided) return [reverse(sharedBy ?? sharedBefore ?? presentQuantities)];
  const reversals = sharedBefore ? [reverse(sharedBefore)] : [];
  return [...reversals, share(sharedBy ?? presentQuantities)];
}

export type Pass = ReturnType<typeof makePass>;

/** `lineAmount` is what members share of a line. `tax` is the supplier's tax in it, which bears no fee. */
type SharedLine = Pick<AllocatedLine, 'lineId' | 'kind' | 'lineAmount'> & { readonly tax: number };
type Part = AllocatedLine & { readonly enterpriseId: EnterpriseId };

/** Shares an invoice with the association's fee. `cost` and `fee` are its totals in minor units. */
function makePass(purchase: Purchase, invoiceId: string, goods: Accepted, sign: 1 | -1) {
  const invoice = getOrThrow(purchase.invoices, invoiceId);
  const statesTax = purchase.terms.taxRate !== undefined;
  const lines = invoice.lines.map((line): SharedLine => {
    const { minor } = sharedCost(invoice, line);
    const tax = statesTax ? sign * (minor - line.amount.minor) : 0;
    return { lineId: line.lineId, kind: line.kind, lineAmount: money(sign * minor, purchase.currency), tax };
  });
  const holders = weighHolders(purchase, invoice, goods);
  const share = (line: SharedLine) => shareLine(purchase, invoiceId, holders, line);
  const parts = lines.flatMap(share);
  const pass = { free: goods.free, cost: sumBy(lines, ({ lineAmount }) => lineAmount.minor), fee: 0, parts };
  // An invoice of the association itself already is its fee.
  if (parts.length === 0 || invoice.supplierId === associationBook) return pass;
  if (statesTax) {
    const fees = listOwnFees(purchase, invoiceId, parts);
    return { ...pass, fee: sumAmounts(fees), parts: [...parts, ...fees] };
  }
  const fee = calculateFee(pass.cost, { fee: findFeeRate(purchase, invoice, goods) });
  const fees = fee === 0 ? [] : share({ ...feeLine, lineAmount: money(fee, purchase.currency), tax: 0 });
  return { ...pass, fee, parts: [...parts, ...fees] };
}

/** Each member's fee on its own parts without tax. It is a line that the member shares with nobody. */
const listOwnFees = (purchase: Purchase, invoiceId: string, parts: readonly Part[]): Part[] =>
  [...groupBy(parts, ({ enterpriseId }) => enterpriseId)].flatMap(([enterpriseId, ownParts]) => {
    const net = sumAmounts(ownParts) - sumSupplierTax(purchase, ownParts);
    const amount = money(calculateFee(net, purchase), purchase.currency);
    const whole = { method: 'PROPORTIONAL', driver: 'MEMBER', weight: '1', totalWeight: '1' } as const;
    return amount.minor === 0 ? [] : { enterpriseId, invoiceId, ...feeLine, ...whole, lineAmount: amount, amount };
  });

/** The takers' parts of one line. They add up exactly, with the part of the association. */
function shareLine(purchase: Purchase, invoiceId: string, holders: Map<string, Decimal>, line: SharedLine): Part[] {
  const { purchaseId: action, currency, terms, roundsAlike, invoices } = purchase;
  const { lineId, kind, lineAmount, tax } = line;
  const takers = holders.delete(associationBook);
  if (takers.isEmpty()) return [];
  // A credit note for `returned` goods is shared by the quantities that went back.
  const method = getOrThrow(invoices, invoiceId).returned ? 'PROPORTIONAL' : terms.allocation[kind];
  // The association holds what was accepted beyond the commitments, and bears only costs that go by quantity.
  const weights = method === 'EQUAL' ? takers.map(() => new Decimal(1)) : holders;
  const weightList = [...weights].map(([id, weight]) => ({ id, weight }));
  // The purchase and the line determine who gets the odd cents, so an invoice that is entered again moves none.
  // Purchases of earlier releases lack `roundsAlike`. They go by the invoice's id, which their reversals must repeat.
  const tieBreaker = { action, line: `${roundsAlike ? kind : invoiceId}/${lineId}` };
  const nets = allocate(money(lineAmount.minor - tax, currency), weightList, tieBreaker);
  const taxes = tax === 0 ? undefined : allocate(money(tax, currency), weightList, tieBreaker);
  const driver = method === 'EQUAL' ? ('MEMBER' as const) : ('ACCEPTED_QUANTITY' as const);
  const totalWeight = weightAsText(Decimal.sum(0, ...weights.values()));
  const commonFields = { invoiceId, lineId, kind, method, driver, totalWeight, lineAmount };
  return [...weights.delete(associationBook)].map(([id, weight]) => {
    const net = orThrow(nets.get(id), 'the share of a member');
    const ownTax = taxes?.get(id);
    const amounts = ownTax ? { amount: addMoney(net, ownTax), tax: ownTax } : { amount: net };
    return { enterpriseId: id as EnterpriseId, ...commonFields, weight: weightAsText(weight), ...amounts };
  });
}

/** Writes a weight like the value of a quantity. The unit is not used, so it is left empty. */
const weightAsText = (weight: Decimal): string => quantityFromDecimal(weight, '').value;
