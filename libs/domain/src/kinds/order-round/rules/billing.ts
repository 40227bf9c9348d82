// Bills all members of a round: shares the freight, and finds what the association bears.
import { mapValues, sumBy } from 'es-toolkit';
import { allocate, Decimal, ifSet, money, sumDecimalsBy, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { invoiceTotal, type BilledLine } from '../../../invoices/content';
import { firstThatFit } from '../../../parts/appends';
import type { RoundData, RoundEvent } from '../events';
import type { Sums } from '../events/billing';
import type { Articles } from '../price-list/price-list';
import { takersIn, type Basket, type Round } from '../state';
import { correctingLines, correctingTaxes } from './correction';
import { awaitedInvoice, grossAmountOf, invoicedIn, netAmountOf, standingInvoice } from './invoice';
import { billOf, basketPricer, deliveredAmong, noSums } from './member-bill';
import { invoiceWeightsIn, lineSharer } from './shared-lines';
import { weightOf } from './weighing';
import { unsignedAmount } from './slips';

type Billed = RoundData<'RoundBilled'>;
type Goods = ReadonlyMap<Basket, BilledLine[]>;

/**
 * What each member's part of the freight is proportional to: the value or the weight of its goods. Later billings keep
 * the first weights, so that one corrected line does not change every member's invoice.
 */
function freightWeights({ billing, terms, extras }: Round, articles: Articles, goods: Goods): Billed['weights'] {
  if (billing && billing.weights.length > 0) return billing.weights;
  // An article of the round weighs nothing, unless it is sold by weight.
  const unitWeight = ({ code = '' }: BilledLine) =>
    weightOf(articles.get(extras?.get(code)?.basedOn ?? code)!) ?? (extras?.has(code) ? '0' : undefined);
  const lineWeight = (line: BilledLine) => new Decimal(line.quantity!).times(unitWeight(line)!);
  // Terms that an earlier version approved may lack weights.
  const isByWeight = terms.freightBy === 'WEIGHT' && [...goods.values()].flat().every(unitWeight);
  const measure = (lines: BilledLine[]): string =>
    isByWeight ? sumDecimalsBy(lines, lineWeight).toFixed() : String(sumMinor(lines));
  return [...goods].flatMap(([{ enterpriseId }, lines]) =>
    lines.length > 0 ? { enterpriseId, weight: measure(lines) } : [],
  );
}

/** Each member's part of the freight, in minor units. Members share at most the agreed freight. */
function freightShares(round: Round, weights: Billed['weights'], invoiced: number): Map<EnterpriseId, number> {
  if (weights.every(({ weight }) => weight === '0')) return new Map();
  const shares = weights.map(({ enterpriseId, weight }) => ({
    id: String(round.baskets.get(enterpriseId)!.number),
    weight: new Decimal(weight),
  }));
  const sharedFreight = money(Math.min(invoiced, round.terms.freight.minor), round.currency);
  const parts = allocate(sharedFreight, shares, { action: String(round.number), line: 'freight' });
  return new Map(weights.map(({ enterpriseId }, index) => [enterpriseId, parts.get(shares[index]!.id)!.minor]));
}

const addSums = (one: Sums, more: Sums): Sums =>
  mapValues({ ...one, ...more }, (_minor, name) => (one[name] ?? 0) + (more[name] ?? 0)) as Sums;

/** Every member's whole bill as things stand. Until the invoice is recorded, it is taken to be as agreed. */
export function billsIn(round: Round, articles: Articles) {
  const priceBasket = basketPricer(round, articles);
  const goods = new Map(takersIn(round).map((basket) => [basket, priceBasket(basket)]));
  const delivered = new Map([...goods].map(([basket, lines]) => [basket, deliveredAmong(round, lines)]));
  const weights = freightWeights(round, articles, delivered);
  const freight = freightShares(round, weights, standingInvoice(round, articles).freight);
  const invoiceWeights = invoiceWeightsIn(
    round,
    articles,
    new Map([...delivered].map(([{ number }, lines]) => [number, lines])),
  );
  const shareLines = lineSharer(round, articles, invoiceWeights);
  const bills = [...goods].map(([basket, goodsLines]) => {
    const { enterpriseId, number } = basket;
    const sharedLines = shareLines(number, deliveredAmong(round, goodsLines));
    const parts = { goodsLines, freight: freight.get(enterpriseId) ?? 0, sharedLines };
    return { enterpriseId, ...billOf(round, articles, basket, parts) };
  });
  return { weights, invoiceWeights, bills, sums: bills.reduce((sum, { sums }) => addSums(sum, sums), noSums) };
}

/** The members whose bill is not what they were billed, with the lines that would correct it. */
export const billDifferences = (round: Round, articles: Articles) =>
  billsIn(round, articles).bills.flatMap(({ enterpriseId, lines, sums }) => {
    const billed = round.bills.get(enterpriseId);
    const correcting = correctingLines(billed?.lines ?? [], lines);
    return correcting.length > 0
      ? [{ enterpriseId, before: billed?.sums ?? noSums, after: sums, lines: correcting }]
      : [];
  });

/** What suppliers get, and the part of it that members don't pay. Tax that is paid back is on neither side. */
export function borneIn(round: Round, articles: Articles, { goods, freight, other = 0, tax }: Sums) {
  const invoice = awaitedInvoice(round, articles);
  const isTaxCost = round.salesTax === undefined;
  const supplierTotal = sumBy(round.invoices, ({ owed }) => owed.total.minor) + grossAmountOf(round, invoice);
  const awaited = isTaxCost ? grossAmountOf(round, invoice) : netAmountOf(invoice);
  const cost = isTaxCost ? supplierTotal - tax : netAmountOf(invoicedIn(round)) + awaited;
  return { supplierTotal, awaited, borne: cost - goods - freight - other };
}

/**
 * The figures of a billing.
 * @param reserve the association's free reserve in minor units, without what this round added to it
 */
function billingOf(round: Round, articles: Articles, reserve: number): Omit<Billed, 'billingId' | 'dueAt'> {
  const { roundId, currency, billing: lastBilling, salesTax } = round;
  const { weights, invoiceWeights, bills, sums } = billsIn(round, articles);
  const members = bills
    .filter(({ enterpriseId, lines }) => correctingLines(round.bills.get(enterpriseId)?.lines ?? [], lines).length > 0)
    .map(({ enterpriseId, sums: { freight } }) => ({ enterpriseId, freight }));
  const { supplierTotal, awaited, borne } = borneIn(round, articles, sums);
  const paidBefore = Math.max(0, lastBilling?.fromReserve.minor ?? 0);
  // A gain goes to the reserve. What the reserve can't pay is a loss.
  const fromReserve = Math.min(borne, Math.max(0, reserve) + paidBefore);
  const amount = (minor: number, before = 0) => money(minor - before, currency);
  const change = {
    borne: amount(borne, lastBilling?.borne.minor),
    fromReserve: amount(fromReserve, lastBilling?.fromReserve.minor),
    tax: salesTax === undefined ? amount(0) : amount(sums.tax, lastBilling?.sums.tax),
    fee: amount(sums.fee, lastBilling?.sums.fee),
  };
  const totals = { supplierTotal: amount(supplierTotal), borne: amount(borne), fromReserve: amount(fromReserve) };
  const ifAny = {
    ...(invoiceWeights.length > 0 && { invoiceWeights }),
    ...(awaited !== 0 && { awaited: amount(awaited) }),
  };
  return { roundId, weights, members, sums, ...totals, change, ...ifAny };
}

/** A billing, with the documents of its first members. */
export function billingEvents(
  round: Round,
  articles: Articles,
  reserve: number,
  named: Pick<Billed, 'billingId' | 'dueAt'>,
): RoundEvent[] {
  const billed = { ...billingOf(round, articles, reserve), ...named };
  const documents = memberBillEvents({ ...round, billing: { ...billed, done: 0 } }, articles);
  return [{ type: 'RoundBilled', data: billed }, ...documents];
}

/** Whether returned empties outweigh goods of the round's own that the member takes with them. */
function isCreditByEmpties({ extras }: Round, { lines, total }: RoundData<'RoundMemberBilled'>['memberInvoice']) {
  const others = lines.filter(({ kind }) => kind !== 'EMPTIES' && kind !== 'SUPPLIER_TAX');
  const hasEmpties = lines.some(({ kind }) => kind === 'EMPTIES');
  return total.minor < 0 && hasEmpties && sumMinor(others) >= 0 && others.some(({ code = '' }) => extras?.has(code));
}

/**
 * The invoices or credit notes of as many waiting members as fit in one append. The round can't change until all of
 * them are recorded.
 */
export function memberBillEvents(round: Round, articles: Articles): RoundEvent[] {
  const { roundId, currency } = round;
  const { billingId, dueAt, members, done, invoiceWeights } = round.billing!;
  const priceBasket = basketPricer(round, articles);
  const shareLines = lineSharer(round, articles, invoiceWeights);
  const linesPerArticle = articles.some(({ deposit }) => deposit !== undefined) ? 2 : 1;
  const freeLines = invoicedIn(round).freeLines!.length;
  const mostLines = ({ enterpriseId: id }: Billed['members'][number]): number =>
    linesPerArticle * (round.baskets.get(id)!.lines.length + (round.handOuts.get(id)?.size ?? 0)) +
    freeLines +
    (round.empties?.get(id)?.size ?? 0) +
    (round.bills.get(id)?.lines.length ?? 0);
  const membersThatFit = firstThatFit(members.slice(done), mostLines);
  const isFinished = done + membersThatFit.length === members.length;
  const events = membersThatFit.map(({ enterpriseId, freight }, index): RoundEvent => {
    const earlier = round.bills.get(enterpriseId);
    const basket = round.baskets.get(enterpriseId)!;
    const goodsLines = priceBasket(basket);
    const sharedLines = shareLines(basket.number, deliveredAmong(round, goodsLines));
    const correctBill = billOf(round, articles, basket, { goodsLines, freight, sharedLines });
    const lines = [...correctingLines(earlier?.lines ?? [], correctBill.lines)];
    const taxes = correctingTaxes(earlier?.lines ?? [], correctBill.lines);
    const unsigned = unsignedAmount(round, articles, enterpriseId, correctBill) - (earlier?.unsigned ?? 0);
    const isLast = index === membersThatFit.length - 1;
    const memberInvoice = {
      billingId,
      deliveredAt: round.receipt!.receivedAt,
      dueAt,
      lines,
      taxes,
      total: invoiceTotal(lines, taxes, currency),
      ...ifSet({ corrects: earlier?.billingId }),
      ...(isLast && isFinished && { lastOf: members.length }),
    };
    const goesOn = isLast && !isFinished && { goesOn: true as const };
    return {
      type: 'RoundMemberBilled',
      data: {
        roundId,
        enterpriseId,
        memberInvoice,
        sums: correctBill.sums,
        ...(unsigned !== 0 && { unsigned }),
        ...(earlier && isCreditByEmpties(round, memberInvoice) && { isForEmpties: true }),
        ...goesOn,
      },
    };
  });
  return isFinished ? [...events, { type: 'RoundBillingFinished', data: { roundId } }] : events;
}
