// Bills all members of a round, and calculates the cost that is left to the association. A round can be billed again
// after a correction. Amounts without a currency are in minor units.
import { mapValues, sumBy } from 'es-toolkit';
import { indexBy, money, type EnterpriseId } from '@jointly/kernel';
import { dateTrade } from '../../../accounts/settlement/trade-day';
import type { AccountState } from '../../../accounts/state/account';
import type { BilledLine } from '../../../invoices/content';
import type { RoundData, RoundEvent } from '../events';
import type { Sums } from '../events/billing';
import type { Articles } from '../price-list/price-list';
import { listTakerBaskets, type Round } from '../state';
import { BriefCache } from './brief-cache';
import { correctingLines } from '../../../billing/correction';
import { calculateDeposits, sumClaimed } from './deposit-claim';
import { calculateFreightWeights, shareFreight } from './freight';
import {
  awaitedInvoice,
  calculateInvoiceGross,
  combineRecordedInvoices,
  calculateInvoiceNet,
  standingInvoice,
} from './invoice';
import { createBasketPricer, calculateMemberBill, keepDeliveredGoods, noSums } from './member-bill';
import { billsOfBilling, memberBillEvents } from './member-documents';
import { listOtherDays } from './other-days';
import { calculateInvoiceWeights, createLineSharer } from './shared-lines';
import { listReturns, sumWithheld } from './returns';
import { divideBorneCost, type OwnBook } from './write-off';

type Billing = RoundData<'RoundBilled'>;

/** Adds two sums field by field. An optional field stays absent if neither has it. */
const addSums = (left: Sums, right: Sums): Sums =>
  mapValues({ ...left, ...right }, (_minor, field) => (left[field] ?? 0) + (right[field] ?? 0)) as Sums;

/** A billing that lowers a bill is decided twice, since the members who gain have to be looked up. */
const billsOfRound = new BriefCache<Round, ReturnType<typeof billAllBaskets>>();

/**
 * Calculates every member's whole bill as the round stands now, whatever was billed before. Until the supplier's
 * invoice is recorded, it is assumed to be as agreed.
 */
export const calculateRoundBills = (round: Round, articles: Articles) =>
  billsOfRound.get(round, articles) ?? billsOfRound.keep(round, articles, billAllBaskets(round, articles));

function billAllBaskets(round: Round, articles: Articles) {
  const priceBasket = createBasketPricer(round, articles);
  const goodsByBasket = new Map(listTakerBaskets(round).map((basket) => [basket, priceBasket(basket)]));

  // Only goods from this round's delivery bear freight and the supplier's other charges and discounts.
  const deliveredByBasket = new Map(
    [...goodsByBasket].map(([basket, goods]) => [basket, keepDeliveredGoods(round, goods)]),
  );
  const weights = calculateFreightWeights(round, articles, deliveredByBasket);
  const freightByMember = shareFreight(round, weights, standingInvoice(round, articles).freight);
  const deliveredByBasketNumber = new Map([...deliveredByBasket].map(([basket, goods]) => [basket.number, goods]));
  const invoiceWeights = calculateInvoiceWeights(round, articles, deliveredByBasketNumber);
  const shareLines = createLineSharer(round, articles, invoiceWeights);

  const bills = [...goodsByBasket].map(([basket, goodsLines]) => {
    const { enterpriseId } = basket;
    const sharedLines = shareLines(basket.number, keepDeliveredGoods(round, goodsLines));
    const freight = freightByMember.get(enterpriseId) ?? 0;
    return { enterpriseId, ...calculateMemberBill(round, articles, basket, { goodsLines, freight, sharedLines }) };
  });
  const sums = bills.reduce((total, bill) => addSums(total, bill.sums), noSums);
  return { weights, invoiceWeights, bills, sums };
}

/** Lists the lines that lead from what the member was billed so far to its right bill. */
const listCorrections = (round: Round, member: EnterpriseId, rightLines: readonly BilledLine[]) =>
  correctingLines(round.bills.get(member)?.lines ?? [], rightLines);

/** Lists the members whose bill differs from what they were billed, with the lines that would correct it. */
export const calculateBillDifferences = (round: Round, articles: Articles) =>
  calculateRoundBills(round, articles).bills.flatMap(({ enterpriseId, lines, sums }) => {
    const corrections = listCorrections(round, enterpriseId, lines);
    if (corrections.length === 0) return [];
    const billedSums = round.bills.get(enterpriseId)?.sums ?? noSums;
    return [{ enterpriseId, before: billedSums, after: sums, lines: corrections }];
  });

/**
 * Calculates what the suppliers get (`supplierTotal`), the cost of goods that they have yet to invoice (`awaited`), and
 * the cost that members don't pay (`borne`). If suppliers charge 1,000 and members pay 900 for goods and 60 for
 * freight, the association bears 40. A negative amount is a gain. Deposits are neither.
 * @param account the book's own account
 */
export function calculateAssociationCost(round: Round, articles: Articles, account: AccountState) {
  const { bills, sums } = calculateRoundBills(round, articles);
  const { goods, freight, other: otherCharges = 0, tax } = sums;
  const outstandingInvoice = awaitedInvoice(round, articles);
  // An association that is registered for tax gets the suppliers' tax back. Any other passes it on to its members.
  const isTaxCost = round.salesTax === undefined;
  const outstandingGross = calculateInvoiceGross(round, outstandingInvoice);
  const supplierTotal = sumBy(round.invoices, ({ owed }) => owed.total.minor) + outstandingGross;
  const awaited = isTaxCost ? outstandingGross : calculateInvoiceNet(outstandingInvoice);
  const invoicedNet = calculateInvoiceNet(combineRecordedInvoices(round)) + sumWithheld(listReturns(round));
  const cost = isTaxCost ? supplierTotal - tax : invoicedNet + awaited;
  const deposits = calculateDeposits(round, articles, { bills, supplierTotal }, account);
  return {
    sums,
    supplierTotal,
    awaited,
    deposits,
    borne: cost - goods - freight - otherCharges - sumClaimed(deposits),
  };
}

type OwnFigures = Pick<Billing, 'sums' | 'borne' | 'fromReserve' | 'deposits' | 'shelf'>;

function calculateChange({ billing: last, currency, salesTax }: Round, next: OwnFigures): Billing['change'] {
  const difference = (read: (figures: OwnFigures) => number) => money(read(next) - (last ? read(last) : 0), currency);
  return {
    borne: difference(({ borne }) => borne.minor),
    fromReserve: difference(({ fromReserve }) => fromReserve.minor),
    tax: difference(({ sums }) => (salesTax === undefined ? 0 : sums.tax)),
    fee: difference(({ sums }) => sums.fee),
    leftovers: difference(({ shelf }) => (shelf ? shelf.unsold - shelf.recovered : 0)),
    deposits: difference(({ deposits }) => sumClaimed(deposits)),
    regained: difference(({ deposits }) => deposits?.regained ?? 0),
  };
}

/** Calculates the figures of the event `RoundBilled`. */
function calculateBilling(round: Round, articles: Articles, book: OwnBook): Omit<Billing, 'billingId' | 'dueAt'> {
  const { roundId, currency, billing: lastBilling } = round;
  const { weights, invoiceWeights, bills, sums } = calculateRoundBills(round, articles);
  const membersWithChanges = bills
    .filter(({ enterpriseId, lines }) => listCorrections(round, enterpriseId, lines).length > 0)
    .map((bill) => ({ enterpriseId: bill.enterpriseId, freight: bill.sums.freight }));
  // Members' documents are written in batches, which take the bills from this cache.
  billsOfBilling.keep(membersWithChanges, articles, indexBy(bills, 'enterpriseId'));

  const { supplierTotal, awaited, borne, deposits } = calculateAssociationCost(round, articles, book.account);
  // What the reserve doesn't pay is written off. `shelf.unsold` is the part of that for leftovers, and
  // `shelf.recovered` is what sales from the shelf reverse of earlier write-offs.
  const { fromReserve, shelf } = divideBorneCost(round, bills, borne, book);
  const figures = { sums, borne: money(borne, currency), fromReserve: money(fromReserve, currency), deposits, shelf };
  // A first billing counts on the day when the goods arrived, and a later one keeps the day of the last. Some amounts
  // count on other days, such as a supplier's credit for empties on the day of its paper.
  const tradeDay = dateTrade([round.receipt?.receivedAt], lastBilling);
  const { total, change } = listOtherDays(round, figures, book.account, tradeDay.tradedAt);
  return {
    roundId,
    weights,
    members: membersWithChanges,
    supplierTotal: money(supplierTotal, currency),
    ...figures,
    change: { ...calculateChange(round, figures), ...(change.length > 0 && { otherDays: change }) },
    ...tradeDay,
    ...(total.length > 0 && { otherDays: total }),
    ...(invoiceWeights.length > 0 && { invoiceWeights }),
    ...(awaited !== 0 && { awaited: money(awaited, currency) }),
  };
}

/** Builds the event of a billing, followed by as many members' invoices and credit notes as fit in the same append. */
export function billingEvents(
  round: Round,
  articles: Articles,
  book: OwnBook,
  idAndDueDate: Pick<Billing, 'billingId' | 'dueAt'>,
): RoundEvent[] {
  const billing = { ...calculateBilling(round, articles, book), ...idAndDueDate };
  const documents = memberBillEvents({ ...round, billing: { ...billing, done: 0 } }, articles);
  return [{ type: 'RoundBilled', data: billing }, ...documents];
}
