// Approves and voids the invoices and credit notes of a round.
import { takeRightWhile } from 'es-toolkit';
import { accept, described, optional } from '@jointly/kernel';
import { getRules, mayKeepBooks, mayVoidInvoice, undoneByTwo } from '../../../authority';
import { replacedReason, secondPersonRefusal } from '../../../framework/approval';
import { noSuch } from '../../../framework/refusals';
import { idSchema, objectionSchema, reasonSchema } from '../../../framework/schemas';
import { articlesIn } from '../extras/articles';
import { refusal } from '../refusals';
import { standingPapers } from '../rules/invoice';
import { exceedsAgreed, excessIn } from '../rules/invoice-approval';
import type { RoundEvent } from '../events';
import { withoutPaper, type Round, type SupplierInvoice } from '../state';
import { isNotBusy, roundCommand, type RoundRule } from './round-command';

const anInvoice = { invoiceId: described(idSchema, 'The invoice or credit note.') };
type OnInvoice = RoundRule<{ readonly invoiceId: string }>;

const noInvoice = noSuch('invoice', 'invoiceId');
export const findInvoice = ({ invoices }: Round, id: string) => invoices.find(({ owed }) => owed.invoiceId === id);

const isProposedByAnother: OnInvoice = (round, { actor, data }) => {
  const found = findInvoice(round, data.invoiceId);
  if (!found) return noInvoice;
  return found.approval === 'AWAITED'
    ? secondPersonRefusal(actor, { by: found.recordedBy })
    : refusal('ALREADY_APPROVED');
};

export const ApproveRoundInvoice = roundCommand({
  type: 'ApproveRoundInvoice',
  description:
    'Another person approves the supplier’s invoice for a round. It is then owed, and members can be billed.',
  isStep: true,
  fields: { ...anInvoice, reason: optional(reasonSchema, 'Why it is correct although it differs.') },
  allowed: mayKeepBooks,
  rules: [isProposedByAnother],
  decide: ({ data }, { invoices }) => {
    const { owed, replaces } = invoices.at(-1)!;
    return accept<RoundEvent>(...(replaces ? [paperVoidedEvent(replaces.paper, replacedReason)] : []), {
      type: 'RoundInvoiceApproved',
      data: { ...owed, ...data },
    });
  },
});

/** Only the latest paper of an invoice can be voided, since a credit note builds on the one before it. */
const isTheLastInvoice: OnInvoice = (round, { data }) => {
  const found = findInvoice(round, data.invoiceId);
  if (!found) return noInvoice;
  return [...standingPapers(round).values()].includes(found) ? undefined : refusal('CREDITED');
};

/** Otherwise one person could hide a charge behind a discount, and then void the discount. */
const isNotReliedOn: OnInvoice = (round, { data: { invoiceId } }, known) => {
  const articles = articlesIn(round, known);
  const rest = withoutPaper(round, invoiceId);
  const later = takeRightWhile(round.invoices, ({ owed }) => owed.invoiceId !== invoiceId);
  const isReliedOn =
    later.some(({ owed, approval }) => !owed.credits && approval !== 'GIVEN') &&
    excessIn(rest, articles) > excessIn(round, articles) &&
    exceedsAgreed(rest, articles, getRules(known.association).invoiceTolerance);
  return isReliedOn ? refusal('RELIED_ON') : undefined;
};

/** The wrong paper may have to stand again, so the others stay as they are until its correction is decided. */
const noOtherCorrectionWaits: OnInvoice = ({ invoices }, { data }) => {
  const last = invoices.at(-1);
  return last?.replaces && last.owed.invoiceId !== data.invoiceId ? refusal('CORRECTION_WAITS') : undefined;
};

export const canBeVoided: OnInvoice = (...asked) =>
  noOtherCorrectionWaits(...asked) ?? isTheLastInvoice(...asked) ?? isNotReliedOn(...asked);

const voidRoundInvoice = roundCommand({
  type: 'VoidRoundInvoice',
  description:
    'A treasurer voids a wrong invoice or credit note of a round. The corrected one can have the same number. Members’ invoices change with the next billing. It takes two people if a second person approved the paper.',
  fields: { ...anInvoice, reason: objectionSchema },
  allowed: mayVoidInvoice(findInvoice),
  rules: [canBeVoided, isNotBusy],
  decide: ({ data }, round) => accept(paperVoidedEvent(findInvoice(round, data.invoiceId)!, data.reason)),
});

export const VoidRoundInvoice = undoneByTwo(
  voidRoundInvoice,
  (round: Round, { invoiceId }) => findInvoice(round, invoiceId)?.approval === 'GIVEN',
);

export function paperVoidedEvent({ owed, approval }: SupplierInvoice, reason: string) {
  return { type: 'RoundInvoiceVoided' as const, data: { ...owed, reason, wasOwed: approval !== 'AWAITED' } };
}
