// Builds the invoices and credit notes that members get in a billing. One append to the log has a limited size, so a
// large round records them in several batches. The round can't change until all of them are recorded.
import { ifSet, oncePerState, orThrow, type EnterpriseId } from '@jointly/kernel';
import { invoiceTotal } from '../../../invoices/content';
import { takeItemsForOneAppend } from '../../../parts/appends';
import type { RoundData, RoundEvent } from '../events';
import type { Articles } from '../price-list/price-list';
import { requireBasket, requireReceipt, type BilledRound } from '../required-parts';
import type { MemberBill } from '../state';
import { BriefCache } from './brief-cache';
import { correctingLines, correctingTaxes } from '../../../billing/correction';
import { combineRecordedInvoices } from './invoice';
import { createBasketPricer, calculateMemberBill, keepDeliveredGoods } from './member-bill';
import { classifyEmpties } from './refunds';
import { createLineSharer } from './shared-lines';
import { unsignedAmount } from './slips';

type MemberBilled = RoundData<'RoundMemberBilled'>;

const hasDeposits = oncePerState((articles: Articles) => articles.some(({ deposit }) => deposit !== undefined));

/** Lists the members that still wait for their document, as many as fit in one append. */
function listNextBatch(round: BilledRound, articles: Articles) {
  const { members, done } = round.billing;
  // A deposit has a line of its own.
  const linesPerArticle = hasDeposits(articles) ? 2 : 1;
  const freeLineCount = combineRecordedInvoices(round).freeLines.length;
  // The callback estimates how many lines a member's document has at most.
  return takeItemsForOneAppend(members.slice(done), ({ enterpriseId: member }) => {
    const articleCount = requireBasket(round, member).lines.length + (round.handOuts.get(member)?.size ?? 0);
    const emptiesCount = round.empties?.get(member)?.size ?? 0;
    const mostLinesTakenBack = round.bills.get(member)?.lines.length ?? 0;
    return linesPerArticle * articleCount + freeLineCount + emptiesCount + mostLinesTakenBack;
  });
}

interface Recipient {
  readonly enterpriseId: EnterpriseId;
  /** The member's whole bill, as it is right now. */
  readonly bill: Omit<MemberBill, 'billingId'>;
  readonly isLastOfBilling: boolean;
}

/** Builds a member's first invoice, or the document that leads from its earlier ones to the right bill. */
function buildDocument(round: BilledRound, articles: Articles, recipient: Recipient): MemberBilled {
  const { enterpriseId, bill, isLastOfBilling } = recipient;
  const { billingId, dueAt, tradedAt, members } = round.billing;
  const earlierBill = round.bills.get(enterpriseId);
  const earlierLines = earlierBill?.lines ?? [];
  const lines = [...correctingLines(earlierLines, bill.lines)];
  const taxes = correctingTaxes(earlierLines, bill.lines);
  // The unsigned amount is the part of a bill for goods that the member neither ordered nor signed for.
  const unsignedChange = unsignedAmount(round, articles, enterpriseId, bill) - (earlierBill?.unsigned ?? 0);
  const memberInvoice = {
    billingId,
    deliveredAt: requireReceipt(round).receivedAt,
    dueAt,
    lines,
    taxes,
    total: invoiceTotal(lines, taxes, round.currency),
    ...ifSet({ corrects: earlierBill?.billingId }),
    ...(isLastOfBilling && { lastOf: members.length }),
  };
  return {
    roundId: round.roundId,
    enterpriseId,
    memberInvoice,
    ...ifSet({ tradedAt }),
    sums: bill.sums,
    ...(unsignedChange !== 0 && { unsigned: unsignedChange }),
    ...classifyEmpties(round, enterpriseId, memberInvoice, bill),
  };
}

/**
 * The bills that a billing calculated for its totals, by its list of members. Its later batches take them from here.
 * After a restart, or on another server, each batch calculates its own.
 */
export const billsOfBilling = new BriefCache<
  RoundData<'RoundBilled'>['members'],
  Map<EnterpriseId, Recipient['bill']>
>();

type BillLookup = (member: EnterpriseId, freight: number) => Recipient['bill'];

function createBillLookup(round: BilledRound, articles: Articles): BillLookup {
  const bills = billsOfBilling.get(round.billing.members, articles);
  if (bills) return (member) => orThrow(bills.get(member), 'the bill of a member');
  const priceBasket = createBasketPricer(round, articles);
  const shareLines = createLineSharer(round, articles, round.billing.invoiceWeights);
  return (member, freight) => {
    const basket = requireBasket(round, member);
    const goodsLines = priceBasket(basket);
    const sharedLines = shareLines(basket.number, keepDeliveredGoods(round, goodsLines));
    return calculateMemberBill(round, articles, basket, { goodsLines, freight, sharedLines });
  };
}

/**
 * Builds the events for the next batch of members. The last batch ends with `RoundBillingFinished`. In any other batch,
 * the last event has the flag `goesOn`. A process answers it with `ContinueRound`, which records the next batch.
 */
export function memberBillEvents(round: BilledRound, articles: Articles): RoundEvent[] {
  const { members, done } = round.billing;
  const findBill = createBillLookup(round, articles);
  const batch = listNextBatch(round, articles);
  const isLastBatch = done + batch.length === members.length;

  const events = batch.map(({ enterpriseId, freight }, index): RoundEvent => {
    const bill = findBill(enterpriseId, freight);
    const endsBatch = index === batch.length - 1;
    const document = buildDocument(round, articles, { enterpriseId, bill, isLastOfBilling: endsBatch && isLastBatch });
    return { type: 'RoundMemberBilled', data: endsBatch && !isLastBatch ? { ...document, goesOn: true } : document };
  });
  if (isLastBatch) events.push({ type: 'RoundBillingFinished', data: { roundId: round.roundId } });
  return events;
}
