// When mediators change a bill, they decide on an amount that includes tax. The credit note or invoice for it has to
// state that tax, at the rates of the bill. So a reduction of 121 on a bill with 21 % tax is 100 net and 21 tax.
import { Map } from 'immutable';
import { compact, maxBy } from 'es-toolkit';
import { allocate, Decimal, ifSet, partId, sumMinor, type Money } from '@jointly/kernel';
import { isPrepayment } from '../accounts/state/item-ids';
import type { AssociationRules } from '../party-states/association/rules';
import { outputTax } from '../parts/tax';
import type { MemberInvoice, TaxedAmount } from './content';

/** The amounts that a document charges or credits, one for each tax rate. They include the tax, and are positive. */
export type GrossAmounts = readonly TaxedAmount[];

export function calculateGrossAmounts({ taxes, total }: Pick<MemberInvoice, 'taxes' | 'total'>): GrossAmounts {
  const taxedAmounts = taxes.map(({ rate, net, tax }) => ({ taxRate: rate, minor: net + tax }));
  const untaxedAmount = { minor: total.minor - sumMinor(taxedAmounts) };
  return [...taxedAmounts, untaxedAmount]
    .map((amount) => ({ ...amount, minor: amount.minor * Math.sign(total.minor) }))
    .filter(({ minor }) => minor > 0);
}

/** What the state of a joint action says about the tax on its bills. */
export interface TaxedAction {
  /**
   * For joint actions whose bills can have several tax rates: the amounts of each bill, by the id of its account item.
   */
  readonly taxedItems?: Map<string, GrossAmounts>;
  /** The own amounts of the increases that `taxedItems` lists with those of their first bill. */
  readonly taxedIncreases?: Map<string, GrossAmounts>;
  /** A purchase's billings by their ids, each with the rate of a registered association. */
  readonly allocations?: Map<string, { readonly taxRate?: string }>;
  readonly terms?: { readonly buyerOfRecord?: string; readonly taxRate?: string };
}

/**
 * Stores an invoice's amounts by tax rate, in case mediators lower it later. A reduction can move between a bill and
 * its corrections, and must keep its tax. So a correction gets the amounts of its bill, unless it adds a rate.
 *
 * Example: a bill has 107 at 7 % and 119 at 19 %, and a correction adds 11.90 at 19 %. For the correction, `taxedItems`
 * gets 107 and 119. `taxedIncreases` gets the 11.90, for a dispute that is only about this increase.
 * @param isApartFromBill set for a refund of deposits on empties, or its correction. It keeps its own amounts.
 */
export function noteTaxedItem(
  { taxedItems = Map(), taxedIncreases = Map() }: Pick<TaxedAction, 'taxedItems' | 'taxedIncreases'>,
  invoice: MemberInvoice,
  toItemId: (billingId: string) => string,
  isApartFromBill = false,
) {
  const { billingId, corrects, taxes, total } = invoice;
  if (taxes.length === 0) return {};
  const ownAmounts = calculateGrossAmounts(invoice);
  const billAmounts = corrects === undefined || isApartFromBill ? [] : taxedItems.get(toItemId(corrects), []);
  const billRates = billAmounts.map(({ taxRate }) => taxRate);
  const amounts = ownAmounts.every(({ taxRate }) => billRates.includes(taxRate)) ? billAmounts : ownAmounts;
  // With a single rate, the bill's amounts serve for the increase too.
  const isMixedIncrease = corrects !== undefined && total.minor > 0 && amounts.length !== 1;
  return {
    taxedItems: taxedItems.set(toItemId(billingId), amounts),
    ...(isMixedIncrease && { taxedIncreases: taxedIncreases.set(toItemId(billingId), ownAmounts) }),
  };
}

/**
 * Returns the amounts at each tax rate of the bill that a decision changes. The change is split in proportion to these
 * amounts. The list is empty if the bill states no tax. `undoes` is the id of the changed item on the member's account.
 * @param lowersIncrease whether the dispute is only about an increase of the bill
 */
export function billedAmounts(
  action: TaxedAction,
  { enterpriseId, undoes }: { readonly enterpriseId: string; readonly undoes: string },
  rules: Pick<AssociationRules, 'salesTax'>,
  lowersIncrease = false,
): GrossAmounts {
  const { taxedItems, taxedIncreases, allocations, terms = {} } = action;
  const isChangedItem = (_amounts: GrossAmounts, itemId: string) => undoes.startsWith(itemId);
  const amountsOfIncrease = lowersIncrease && taxedIncreases?.find(isChangedItem);
  if (amountsOfIncrease) return amountsOfIncrease;
  const isNoBulkPurchase = allocations === undefined;
  if (isNoBulkPurchase) return taxedItems?.find(isChangedItem) ?? [];
  const toChargeId = (id: string) => partId('charge', id, enterpriseId);
  const billingId = allocations.findKey((_billing, id) => undoes.startsWith(toChargeId(id)));
  // A prepayment belongs to no billing. It goes by the member's largest bill, which has the goods.
  const billingIds = billingId === undefined ? [...allocations.keys()].reverse() : [billingId];
  const amountsOfBill = maxBy(compact(billingIds.map((id) => taxedItems?.get(toChargeId(id)))), sumMinor);
  if (amountsOfBill) return amountsOfBill;
  // Without stored amounts, a bill has a single rate, and only if the association is registered for tax.
  const billing = allocations.get(billingId ?? '') ?? allocations.last();
  // A prepayment can be changed before anything was billed. The rate then comes from the association's rules.
  const isUnbilledPrepayment = !billing && isPrepayment(undoes);
  const taxRate = isUnbilledPrepayment ? outputTax({ terms }, rules) : billing?.taxRate;
  // The amounts serve only as weights, so any amount will do for a single rate.
  return taxRate === undefined ? [] : [{ minor: 1, taxRate: terms.taxRate ?? taxRate }];
}

/** Splits an amount that includes tax. The rate is empty for an amount without tax. */
function splitOffTax(gross: number, rate: string) {
  const exactNet = new Decimal(gross).div(Decimal.sum(1, rate || 0));
  // Adding zero turns -0 into 0.
  const net = exactNet.round().toNumber() + 0;
  return { rate, net, tax: gross - net };
}

/** Builds the lines and taxes of a document for this total, which is shared among the rates as the bill was. */
export function buildDecisionContent(
  total: Money,
  amountsByRate: GrossAmounts,
): Pick<MemberInvoice, 'lines' | 'taxes'> {
  if (sumMinor(amountsByRate) === 0) return { lines: [{ kind: 'DECISION', minor: total.minor }], taxes: [] };
  const shares = amountsByRate.map(({ minor, taxRate = '' }) => ({ id: taxRate, weight: new Decimal(minor) }));
  const parts = [...allocate(total, shares, { action: 'decision', line: 'tax' })]
    .filter(([, gross]) => gross.minor !== 0)
    .map(([rate, gross]) => splitOffTax(gross.minor, rate));
  return {
    lines: parts.map(({ rate, net }) => ({ kind: 'DECISION', minor: net, ...ifSet({ taxRate: rate || undefined }) })),
    taxes: parts.filter(({ rate }) => rate !== ''),
  };
}
