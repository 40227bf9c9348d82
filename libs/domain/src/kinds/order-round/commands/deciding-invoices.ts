// Approves and voids the invoices and credit notes of a round.
import { takeRightWhile } from 'es-toolkit';
import { accept, described, optional } from '@jointly/kernel';
import { getRules, mayKeepBooks, mayVoidInvoice } from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { noSuch } from '../../../framework/refusals';
import { idSchema, objectionSchema, reasonSchema } from '../../../framework/schemas';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { standingPapers } from '../rules/invoice';
import { exceedsAgreed, excessIn } from '../rules/invoice-approval';
import { withoutPaper, type Round } from '../state';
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
  decide: ({ data }, { invoices }) =>
    accept({ type: 'RoundInvoiceApproved', data: { ...invoices.at(-1)!.owed, ...data } }),
});

/** Only the latest paper of an invoice can be voided, since a credit note builds on the one before it. */
const isTheLastInvoice: OnInvoice = (round, { data }) => {
  const found = findInvoice(round, data.invoiceId);
  if (!found) return noInvoice;
  return [...standingPapers(round).values()].includes(found) ? undefined : refusal('CREDITED');
};

/** Otherwise one person could hide a charge behind a discount, and then void the discount. */
const isNotReliedOn: OnInvoice = (round, { data: { invoiceId } }, known) => {
  const [articles, rest] = [articlesOf(known), withoutPaper(round, invoiceId)];
  const later = takeRightWhile(round.invoices, ({ owed }) => owed.invoiceId !== invoiceId);
  const isReliedOn =
    later.some(({ owed, approval }) => !owed.credits && approval !== 'GIVEN') &&
    excessIn(rest, articles) > excessIn(round, articles) &&
    exceedsAgreed(rest, articles, getRules(known.association).invoiceTolerance);
  return isReliedOn ? refusal('RELIED_ON') : undefined;
};

export const canBeVoided: OnInvoice = (...asked) => isTheLastInvoice(...asked) ?? isNotReliedOn(...asked);

export const VoidRoundInvoice = roundCommand({
  type: 'VoidRoundInvoice',
  description:
    'A treasurer voids a wrong invoice or credit note of a round. The corrected one can have the same number. Members’ invoices change with the next billing. One person is enough: no money leaves, and the paper stays on record.',
  fields: { ...anInvoice, reason: objectionSchema },
  allowed: mayVoidInvoice(findInvoice),
  rules: [canBeVoided, isNotBusy],
  decide: ({ data }, round) => accept(invoiceVoidedEvent(round, data.invoiceId, data.reason)),
});

export function invoiceVoidedEvent(round: Round, invoiceId: string, reason: string) {
  const { owed, approval } = findInvoice(round, invoiceId)!;
  return { type: 'RoundInvoiceVoided' as const, data: { ...owed, reason, wasOwed: approval !== 'AWAITED' } };
}
