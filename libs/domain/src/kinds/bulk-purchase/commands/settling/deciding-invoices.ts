// A second person approves an invoice that differs from the agreement, and a treasurer voids a wrong one.
import { pick } from 'es-toolkit';
import { described, lookUpFurther, money, optional, accept } from '@jointly/kernel';
import type { AccountLookups } from '../../../../accounts/lookups';
import { usedNumberRefusal } from '../../../../accounts/rules/supplier-invoice';
import { mayKeepBooks, mayVoidInvoice, undoneByTwo, type AssociationLookups } from '../../../../authority';
import { spendingRefusal } from '../../../../book-owner/spending';
import { replacedReason, secondPersonRefusal } from '../../../../framework/approval';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { noSuch } from '../../../../framework/refusals';
import { idSchema, objectionSchema, reasonSchema, type FieldValues } from '../../../../framework/schemas';
import { accountStream, bookOf } from '../../../../framework/streams';
import { refusal } from '../../refusals';
import { findCreditNotes, formerDocumentsField } from '../../rules/corrected-invoices';
import { everyMemberIsRecorded, type PurchaseRule } from '../../rules/purchase';
import { sumNetOfLines } from '../../rules/tax';
import {
  findStandingOriginal,
  findWaitingCorrection,
  isWaiting,
  listWaitingCreditNotes,
  tookTwoPeople,
  withApproved,
} from '../../rules/waiting-invoices';
import type { BulkPurchaseEvent } from '../../events';
import type { Purchase } from '../../state/purchase';
import { requireConfirmation } from '../../state/required-parts';
import { purchaseCommand } from '../purchase-command';
import { findSupplyingMember, ownSupplyRefusal } from '../../known-price/rules';

const invoiceIdField = { invoiceId: described(idSchema, 'The invoice or credit note.') };

type OnInvoice = FieldValues<typeof invoiceIdField>;

/** The invoice must exist and not be voided. */
const invoiceStands: PurchaseRule<OnInvoice> = ({ invoices }, { data }) => {
  const invoice = invoices.get(data.invoiceId);
  if (!invoice) return noSuch('invoice', 'invoiceId');
  return invoice.voided ? refusal('INVOICE_VOIDED') : undefined;
};

/**
 * Refuses an invoice or credit note that can't be approved by itself. If a correction of it waits, the correction has
 * to be decided on. A credit note for a waiting invoice is approved together with that invoice.
 */
const waitsForNoOther: PurchaseRule<OnInvoice> = (purchase, { data: { invoiceId } }) => {
  if (findWaitingCorrection(purchase, invoiceId)) return refusal('CORRECTION_WAITS');
  const { credits: creditedId } = getOrThrow(purchase.invoices, invoiceId);
  const creditsWaitingInvoice = creditedId !== undefined && isWaiting(purchase.invoices.get(creditedId));
  return creditsWaitingInvoice ? noSuch('proposal', 'invoiceId') : undefined;
};

const isProposedByAnother: PurchaseRule<OnInvoice> = ({ invoices }, { actor, data }) => {
  const { approval, recordedBy: by } = getOrThrow(invoices, data.invoiceId);
  return approval === 'GIVEN' ? refusal('ALREADY_APPROVED') : secondPersonRefusal(actor, { by });
};

/**
 * If a consortium buys, the total cost with this invoice must stay within what its members allow it to spend. The total
 * is the order or, if they are higher, the awarded supplier's invoices, plus all invoices of other suppliers.
 */
const isApprovedByOwner: PurchaseRule<OnInvoice, AssociationLookups> = (purchase, { data }, known) => {
  const { purchaseId, currency, invoices } = withApproved(purchase, data.invoiceId);
  const order = requireConfirmation(purchase);
  const countingInvoices = [...invoices.values()].filter(({ voided, approval }) => !voided && approval !== 'AWAITED');
  const awardedSupplierInvoices = countingInvoices.filter(({ supplierId }) => supplierId === order.supplierId);
  const otherSupplierInvoices = countingInvoices.filter(({ supplierId }) => supplierId !== order.supplierId);
  const sumNet = (summed: typeof countingInvoices): number => {
    const lines = summed.flatMap((invoice) => invoice.lines);
    return sumNetOfLines(lines, currency).minor;
  };
  const awardedSupplierCost = Math.max(sumNet(awardedSupplierInvoices), order.landedCost.minor);
  const total = money(awardedSupplierCost + sumNet(otherSupplierInvoices), currency);
  return spendingRefusal(known, { on: purchaseId, total });
};

/**
 * Another joint action may have taken the supplier's number while the invoice waited. Order rounds have a check of
 * their own, `takenNumberRefusal`, because the parts of an invoice for several rounds share a number.
 */
const hasStillUnusedNumber: PurchaseRule<OnInvoice, AssociationLookups> = (purchase, { association, data }, known) => {
  const { supplierId, number, approval } = getOrThrow(purchase.invoices, data.invoiceId);
  // While a correction waits, the invoice that it corrects still stands. The correction may keep that number.
  const original = purchase.invoices.get(findStandingOriginal(purchase, data.invoiceId) ?? '');
  if (approval !== 'AWAITED' || original?.number === number) return undefined;
  const account = accountStream(association, supplierId, bookOf(purchase.purchaseId));
  return usedNumberRefusal(number, [], lookUpFurther(known, { account }) as AccountLookups);
};

function invoiceApprovedEvent(purchase: Purchase, data: OnInvoice & { readonly purchaseId: string }) {
  const invoice = getOrThrow(purchase.invoices, data.invoiceId);
  const debtFields = pick(invoice, [
    'supplierId',
    'number',
    'total',
    'foreignAmount',
    'recovered',
    'invoicedAt',
    'tradedAt',
    'dueAt',
  ]);
  const relatedInvoices = { ...pick(invoice, ['credits']), ...formerDocumentsField(purchase, invoice) };
  return { type: 'InvoiceApproved' as const, data: { ...data, ...debtFields, ...relatedInvoices } };
}

const isNotOwnInvoice: PurchaseRule<OnInvoice, AssociationLookups> = (purchase, command, known) => {
  const { supplierId } = getOrThrow(purchase.invoices, command.data.invoiceId);
  return ownSupplyRefusal(findSupplyingMember(purchase, supplierId), command, known);
};

export const ApproveInvoice = purchaseCommand({
  type: 'ApproveInvoice',
  description:
    'Another person approves an invoice that does not match the agreement. It is then owed and shared among the members.',
  isStep: true,
  fields: {
    ...invoiceIdField,
    reason: optional(reasonSchema, 'Why it is correct although it differs from the agreement.'),
  },
  allowed: mayKeepBooks,
  rules: [
    invoiceStands,
    waitsForNoOther,
    isProposedByAnother,
    isNotOwnInvoice,
    isApprovedByOwner,
    hasStillUnusedNumber,
  ],
  allowedWhenClosed: true,
  decide: ({ data }, purchase) => {
    const correctedInvoiceId = findStandingOriginal(purchase, data.invoiceId);
    const creditNoteIds = listWaitingCreditNotes(purchase, data.invoiceId);
    return accept<BulkPurchaseEvent>(
      ...(correctedInvoiceId === undefined ? [] : [invoiceVoidedEvent(purchase, correctedInvoiceId, replacedReason)]),
      invoiceApprovedEvent(purchase, data),
      ...creditNoteIds.map((invoiceId) => invoiceApprovedEvent(purchase, { purchaseId: data.purchaseId, invoiceId })),
    );
  },
});

const isNotCredited: PurchaseRule<OnInvoice> = ({ invoices }, { data }) =>
  findCreditNotes(invoices, data.invoiceId).length > 0 ? refusal('CREDITED') : undefined;

/** A later credit note may have been shared by what members kept after this return. */
const isNotBuiltOn: PurchaseRule<OnInvoice> = ({ invoices }, { data }) =>
  invoices.some(({ voided, afterReturns = [] }) => !voided && afterReturns.includes(data.invoiceId))
    ? refusal('GOODS_WENT_BACK')
    : undefined;

export const canBeVoided: PurchaseRule<OnInvoice> = (purchase, command, known) =>
  invoiceStands(purchase, command, known) ??
  isNotCredited(purchase, command, known) ??
  isNotBuiltOn(purchase, command, known) ??
  everyMemberIsRecorded(purchase, command, known);

/** Lists the credit notes that are voided with this invoice. Only a waiting invoice takes its waiting notes along. */
function listNotesVoidedWith(purchase: Purchase, invoiceId: string): string[] {
  return isWaiting(purchase.invoices.get(invoiceId)) ? listWaitingCreditNotes(purchase, invoiceId) : [];
}

/** An invoice with credit notes can't be voided. This check ignores the notes that are voided together with it. */
const canBeVoidedWithNotes: PurchaseRule<OnInvoice> = (purchase, command, known) => {
  const invoices = purchase.invoices.deleteAll(listNotesVoidedWith(purchase, command.data.invoiceId));
  return canBeVoided({ ...purchase, invoices }, command, known);
};

const voidInvoice = purchaseCommand({
  type: 'VoidInvoice',
  description:
    'A treasurer voids a wrong invoice or credit note. What was shared of it is taken back. The corrected one can be recorded under the same number or another one. It takes two people if a second person approved the paper, or the invoice that it credits.',
  fields: { ...invoiceIdField, reason: objectionSchema },
  allowed: mayVoidInvoice(({ invoices }: Purchase, id) => invoices.get(id)),
  rules: [canBeVoidedWithNotes],
  allowedWhenClosed: true,
  decide: ({ data: { invoiceId, reason } }, purchase) => {
    const voidedIds = [invoiceId, ...listNotesVoidedWith(purchase, invoiceId)];
    return accept(...voidedIds.map((id) => invoiceVoidedEvent(purchase, id, reason)));
  },
});

/**
 * Whether it takes two people to void this invoice or credit note. A second person may have approved an invoice because
 * of its credit note, so one person alone can't void that note either.
 */
export function isUndoneByTwo({ invoices }: Purchase, invoiceId: string): boolean {
  const invoice = invoices.get(invoiceId);
  if (isWaiting(invoice)) return false;
  const creditedInvoice = invoices.get(invoice?.credits ?? '');
  return tookTwoPeople(invoice) || tookTwoPeople(creditedInvoice);
}

/** `undoneByTwo` makes the command wait for a second person's approval if its condition is true. */
export const VoidInvoice = undoneByTwo(voidInvoice, (purchase: Purchase, { invoiceId }) =>
  isUndoneByTwo(purchase, invoiceId),
);

export function invoiceVoidedEvent({ purchaseId, invoices }: Purchase, invoiceId: string, reason: string) {
  const invoice = getOrThrow(invoices, invoiceId);
  const debtFields = pick(invoice, ['supplierId', 'total', 'recovered', 'invoicedAt', 'tradedAt']);
  // An invoice that nobody had approved was never owed to the supplier.
  const neverOwedField = invoice.approval === 'AWAITED' && { awaitsApproval: true as const };
  return { type: 'InvoiceVoided' as const, data: { purchaseId, invoiceId, reason, ...debtFields, ...neverOwedField } };
}
