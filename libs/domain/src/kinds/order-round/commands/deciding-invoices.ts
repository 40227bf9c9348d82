// Approves and voids the suppliers' invoices and credit notes ("papers") of an order round. A paper's `approval` is
// AWAITED while it waits for a second person, and GIVEN afterwards. Its `owed` has its id, its supplier and its amount.
// A credit note names its invoice in `owed.credits`. If a paper corrects a wrong one, `replaces` names that one.
import { takeRightWhile } from 'es-toolkit';
import { accept, described, optional, orThrow } from '@jointly/kernel';
import { getRules, mayKeepBooks, mayVoidInvoice, undoneByTwo } from '../../../authority';
import { replacedReason, secondPersonRefusal } from '../../../framework/approval';
import { noSuch } from '../../../framework/refusals';
import { idSchema, objectionSchema, reasonSchema } from '../../../framework/schemas';
import { getRoundArticles } from '../extras/articles';
import { refusal } from '../refusals';
import { requireLastPaper } from '../required-parts';
import { standingPapers } from '../rules/invoice';
import { exceedsAgreed, calculateInvoicedExcess } from '../rules/invoice-approval';
import type { RoundEvent } from '../events';
import { withoutPaper, withVoidedPaper, type Round, type SupplierInvoice } from '../state';
import { returnBillingEvents } from './billing-returns';
import { takenNumberRefusal } from './invoice-number';
import { isNotBusy, roundCommand, type RoundRule } from './round-command';

const invoiceIdField = { invoiceId: described(idSchema, 'The invoice or credit note.') };
type InvoiceRule = RoundRule<{ readonly invoiceId: string }>;

const noInvoice = noSuch('invoice', 'invoiceId');
export const findInvoice = ({ invoices }: Round, id: string) => invoices.find(({ owed }) => owed.invoiceId === id);

const isProposedByAnother: InvoiceRule = (round, { actor, data }) => {
  const paper = findInvoice(round, data.invoiceId);
  if (!paper) return noInvoice;
  return paper.approval === 'AWAITED'
    ? secondPersonRefusal(actor, { by: paper.recordedBy })
    : refusal('ALREADY_APPROVED');
};

/** A correction may keep the number of the paper that stays owed until now. */
const hasStillUnusedNumber: InvoiceRule = (round, command, known) => {
  const paper = requireLastPaper(round);
  const keepsNumber = paper.replaces?.paper.owed.number === paper.owed.number;
  return keepsNumber ? undefined : takenNumberRefusal(round, paper, command, known);
};

export const ApproveRoundInvoice = roundCommand({
  type: 'ApproveRoundInvoice',
  description:
    'Another person approves the supplier’s invoice for a round. It is then owed, and members can be billed.',
  // `isStep` means that the command has no mutation. People send it by deciding on the proposal.
  isStep: true,
  fields: { ...invoiceIdField, reason: optional(reasonSchema, 'Why it is correct although it differs.') },
  allowed: mayKeepBooks,
  rules: [isProposedByAnother, hasStillUnusedNumber],
  decide: (command, round, known) => {
    // Only the last paper can wait for approval.
    const { owed, replaces, returned } = requireLastPaper(round);
    return accept<RoundEvent>(
      ...(replaces ? [paperVoidedEvent(replaces.paper, replacedReason)] : []),
      { type: 'RoundInvoiceApproved', data: { ...owed, ...command.data } },
      ...(returned ? returnBillingEvents(command, { before: round, after: round }, known) : []),
    );
  },
});

/** Only the latest paper of an invoice can be voided, since a credit note builds on the one before it. */
const isTheLastInvoice: InvoiceRule = (round, { data }) => {
  const paper = findInvoice(round, data.invoiceId);
  if (!paper) return noInvoice;
  const latestPaperOfEachInvoice = [...standingPapers(round).values()];
  return latestPaperOfEachInvoice.includes(paper) ? undefined : refusal('CREDITED');
};

/**
 * A paper can't be voided if a later, unapproved invoice stays within the agreed amount only because of it. Otherwise
 * one person could hide a charge behind a discount, and then void the discount.
 */
const isNotReliedOn: InvoiceRule = (round, { data: { invoiceId } }, known) => {
  const articles = getRoundArticles(round, known);
  const roundWithoutPaper = withoutPaper(round, invoiceId);
  const laterPapers = takeRightWhile(round.invoices, ({ owed }) => owed.invoiceId !== invoiceId);
  const laterInvoices = laterPapers.filter(({ owed }) => !owed.credits);
  const areAllApproved = laterInvoices.every(({ approval }) => approval === 'GIVEN');
  if (areAllApproved) return undefined;

  // The excess is what the papers ask for beyond the agreed amount.
  const excessWithoutPaper = calculateInvoicedExcess(roundWithoutPaper, articles);
  const presentExcess = calculateInvoicedExcess(round, articles);
  if (excessWithoutPaper <= presentExcess) return undefined;
  const { invoiceTolerance } = getRules(known.association);
  return exceedsAgreed(roundWithoutPaper, articles, invoiceTolerance) ? refusal('RELIED_ON') : undefined;
};

/**
 * While a correction waits for approval, no other paper can be voided. The correction may be rejected, and the paper
 * that it corrects must then count as before.
 */
const noOtherCorrectionWaits: InvoiceRule = ({ invoices }, { data }) => {
  const lastPaper = invoices.at(-1);
  const isOtherCorrectionWaiting = lastPaper?.replaces && lastPaper.owed.invoiceId !== data.invoiceId;
  return isOtherCorrectionWaiting ? refusal('CORRECTION_WAITS') : undefined;
};

export const canBeVoided: InvoiceRule = (round, command, known) =>
  noOtherCorrectionWaits(round, command, known) ??
  isTheLastInvoice(round, command, known) ??
  isNotReliedOn(round, command, known);

const voidRoundInvoice = roundCommand({
  type: 'VoidRoundInvoice',
  description:
    'A treasurer voids a wrong invoice or credit note of a round. The corrected one can have the same number. Members’ invoices change with the next billing, or at once for goods that went back. It takes two people if a second person approved the paper.',
  fields: { ...invoiceIdField, reason: objectionSchema },
  allowed: mayVoidInvoice(findInvoice),
  rules: [canBeVoided, isNotBusy],
  decide: (command, round, known) => {
    const { invoiceId, reason } = command.data;
    const paper = orThrow(findInvoice(round, invoiceId), 'the invoice to void');
    const rounds = { before: round, after: withVoidedPaper(round, invoiceId) };
    // The billing after a rejected return changes no bill. It marks the round as billed again.
    const billsAtOnce = paper.returned && requireLastPaper(rounds.after).approval !== 'AWAITED';
    const billing = billsAtOnce ? returnBillingEvents(command, rounds, known) : [];
    return accept<RoundEvent>(paperVoidedEvent(paper, reason), ...billing);
  },
});

/** The command above, which waits for a second officer if a second person had approved the paper. */
export const VoidRoundInvoice = undoneByTwo(
  voidRoundInvoice,
  (round: Round, { invoiceId }) => findInvoice(round, invoiceId)?.approval === 'GIVEN',
);

export function paperVoidedEvent({ owed, approval }: SupplierInvoice, reason: string) {
  return { type: 'RoundInvoiceVoided' as const, data: { ...owed, reason, wasOwed: approval !== 'AWAITED' } };
}
