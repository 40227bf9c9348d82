// Records an invoice or a credit note (a "paper") of any supplier. One that differs from what was agreed waits for the
// approval of a second person.
import { omit } from 'es-toolkit';
import { accept, money, defineIdKind, refuse, type Command, type Instant } from '@jointly/kernel';
import { dueByTerms } from '../../../accounts/rules/supplier-invoice';
import { getRules, isNotClusterAgent, requiresRole } from '../../../authority';
import { replacedReason } from '../../../framework/approval';
import { requireExisting } from '../../../framework/existing';
import { accountStream, bookOf, supplierStream, supplyAgreementStream } from '../../../framework/streams';
import { withSameFigures } from '../../../framework/replacing';
import { orderedInLastYear, type AgreementLookups } from '../agreement/state';
import type { RoundData, RoundEvent } from '../events';
import type { Owed } from '../events/billing';
import { getRoundArticles } from '../extras/articles';
import { requireReceipt } from '../required-parts';
import { agreedAmount, calculateInvoiceNet } from '../rules/invoice';
import {
  amountBeyondOrder,
  approvalGrounds,
  calculateInvoicedExcess,
  hasPlainInvoice,
} from '../rules/invoice-approval';
import { roundSpendingRefusal } from '../rules/spending';
import { withPaper, type Round, type SupplierInvoice } from '../state';
import { returnBillingEvents } from './billing-returns';
import { findInvoice, paperVoidedEvent } from './deciding-invoices';
import {
  findReplaced,
  findSender,
  invoiceFields,
  readPaper,
  withoutCorrected,
  type InvoiceInput,
  type InvoiceLookups,
  type PaperReading,
} from './invoice-input';
import { newPaperRules } from './invoice-rules';
import { roundCommand, withRound } from './round-command';
import { sumWithheld } from '../rules/returns';

export const newRoundInvoiceId = defineIdKind('roundInvoice');

/**
 * Builds what is owed to the supplier for the paper. A correction keeps the dates of the wrong paper, unless the input
 * has new dates.
 */
function buildOwed(
  round: Round,
  { id, now, data }: Command<InvoiceInput & { readonly roundId: string }>,
  { before, after, grossChange, returned }: PaperReading,
  correctedPaper: SupplierInvoice | undefined,
): Owed {
  const { terms, salesTax, currency } = round;
  // The amounts of a credit note are negative.
  const total = grossChange < 0 || returned ? 0 - data.total.minor : data.total.minor;
  // An association that is registered for tax gets the tax back.
  const isRegisteredForTax = salesTax !== undefined;
  const netChange = calculateInvoiceNet(after) - calculateInvoiceNet(before) + sumWithheld(returned);
  const recoveredTax = isRegisteredForTax ? total - netChange : 0;
  return {
    invoicedAt: correctedPaper?.owed.invoicedAt ?? now,
    dueAt: correctedPaper?.owed.dueAt ?? dueByTerms(terms.payment, requireReceipt(round).receivedAt, now),
    ...omit(data, ['lines', 'freight', 'freeLines', 'returned', 'isPart', 'evidence', 'corrects']),
    invoiceId: newRoundInvoiceId(id),
    supplierId: findSender(round, data),
    total: money(total, currency),
    recovered: money(recoveredTax, currency),
  };
}

/** Whether the agreement's rounds would cost more than its ceiling with this addition, in minor units. */
function wouldExceedCeiling({ terms }: Round, addition: number, now: Instant, known: AgreementLookups): boolean {
  const agreement = requireExisting(known.agreement.state);
  const { ceiling } = agreement.approved?.terms ?? terms;
  return addition > 0 && orderedInLastYear(agreement, now) + addition > ceiling.minor;
}

/** The correction of a part is a part too, if it keeps the number. */
const isWholePaper = ({ isPart, number }: InvoiceInput, corrected: SupplierInvoice | undefined): boolean =>
  !isPart && (corrected?.owed.number !== number || corrected.isWhole === true);

/**
 * Builds the events that void the replaced papers and record the new one. If the new paper needs approval, a replaced
 * paper that is owed stays until that approval.
 */
function recordingEvents(
  paper: Omit<RoundData<'RoundInvoiceRecorded'>, 'corrects' | 'evidence'>,
  { evidence }: InvoiceInput,
  { counted: owedPaper, waiting: waitingPaper }: ReturnType<typeof findReplaced>,
): RoundEvent[] {
  const needsApproval = paper.grounds.length > 0;
  const events: RoundEvent[] = [];
  if (waitingPaper) events.push(paperVoidedEvent(waitingPaper, replacedReason));
  if (owedPaper && !needsApproval) events.push(paperVoidedEvent(owedPaper, replacedReason));
  const pendingCorrection = owedPaper && needsApproval ? { corrects: owedPaper.owed.invoiceId } : {};
  events.push({ type: 'RoundInvoiceRecorded', data: { ...paper, ...pendingCorrection, evidence } });
  return events;
}

export const RecordRoundInvoice = roundCommand<InvoiceLookups, typeof invoiceFields>({
  type: 'RecordRoundInvoice',
  description:
    'A treasurer records an invoice or a credit note for a round, from any supplier, or corrects one. Another person has to approve it if the treasurer also recorded the receipt, if a rate of tax differs, if it corrects or credits an approved paper, or if the papers ask for more than was agreed or than the ceiling allows. It takes two people unless it matches what two people agreed.',
  fields: invoiceFields,
  lookups: withRound,
  lookupsOf: (round, association, data = {}) => ({
    account: accountStream(association, findSender(round, data), bookOf(round.roundId)),
    supplier: supplierStream(association, findSender(round, data)),
    agreement: supplyAgreementStream(association, round.agreementId),
  }),
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: newPaperRules,
  replacesWaiting: withSameFigures,
  decide: (command, presentRound, known) => {
    const { now, actor: recorder, data } = command;
    const replacedPapers = findReplaced(presentRound, data);
    const round = withoutCorrected(presentRound, data);
    const { agreementId, currency } = round;
    const articles = getRoundArticles(round, known);
    const reading = readPaper(round, articles, data);
    const { credited, after: invoice, returned } = reading;
    // A corrected paper either waits for approval, or is counted as owed already.
    const correctedPaper = replacedPapers.waiting ?? replacedPapers.counted;
    const owed = buildOwed(round, command, reading, correctedPaper);

    const roundWithPaper = withPaper(round, { ...invoice, ...(returned && { returned }), owed, recordedBy: recorder });
    const spendingRefusal = roundSpendingRefusal(presentRound, roundWithPaper, known);
    if (spendingRefusal) return refuse(spendingRefusal);

    // This is what the paper adds to the round's cost beyond the order. It counts towards the agreement's ceiling.
    const beyondOrder = amountBeyondOrder(roundWithPaper, articles) - amountBeyondOrder(round, articles);
    // The grounds are the reasons why a second person has to approve the paper. Without any, it is owed at once.
    const grounds = approvalGrounds(roundWithPaper, articles, {
      recorder,
      tolerance: getRules(known.association).invoiceTolerance,
      credited,
      exceedsCeiling: wouldExceedCeiling(round, beyondOrder, now, known),
      correctsApproved: replacedPapers.counted?.approval === 'GIVEN',
      creditsApproved: findInvoice(round, data.credits ?? '')?.approval === 'GIVEN',
    });
    const paper = {
      ...owed,
      lines: [...invoice.lines],
      freight: money(invoice.freight, currency),
      ...(invoice.freeLines && { freeLines: [...invoice.freeLines] }),
      ...(returned && { returned }),
      agreed: money(agreedAmount(roundWithPaper, articles), currency),
      ...(!hasPlainInvoice(roundWithPaper) && {
        excess: money(calculateInvoicedExcess(roundWithPaper, articles), currency),
      }),
      ...(beyondOrder !== 0 && { agreementId, beyondOrder: money(beyondOrder, currency) }),
      ...(isWholePaper(data, correctedPaper) && { isWhole: true as const }),
      grounds,
    };
    const rounds = { before: presentRound, after: roundWithPaper };
    const billing = returned && grounds.length === 0 ? returnBillingEvents(command, rounds, known) : [];
    return accept(...recordingEvents(paper, data, replacedPapers), ...billing);
  },
});
