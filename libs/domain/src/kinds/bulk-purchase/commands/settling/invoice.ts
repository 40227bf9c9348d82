// Records suppliers' invoices and credit notes. An invoice that matches the agreement "counts" at once: it is owed, and
// is shared among the members. Any other invoice "waits" for a second person's approval. In the input, `credits` names
// the invoice that a credit note reduces, and `corrects` names a wrongly entered invoice that the new one replaces.
import { compact, sumBy } from 'es-toolkit';
import { accept, daysAfter, Decimal, defineIdKind, sumDecimalsBy, type Money, ifSet } from '@jointly/kernel';
import { exceedsAgreedRate, sumGrossOfLines, sumNetOfLines, allowedRounding } from '../../rules/tax';
import { dateTrade } from '../../../../accounts/settlement/trade-day';
import {
  isNotClusterAgent,
  requiresRole,
  getRules,
  type AssociationLookups,
  type SupplierLookups,
  type PolicyOn,
} from '../../../../authority';
import type { AccountLookups } from '../../../../accounts/lookups';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import { bookOfCommand, withSupplier } from '../../../../framework/lookups';
import { noSuch } from '../../../../framework/refusals';
import { accountStream, associationBook } from '../../../../framework/streams';
import { moneyRefusal } from '../../../../joint-action/amounts';
import { usedNumberRefusal } from '../../../../accounts/rules/supplier-invoice';
import { refusal } from '../../refusals';
import { amountRefusal } from '../../rules/bounds';
import { isAboveContract } from '../../rules/contract';
import { findCreditNotes, formerDocumentsField } from '../../rules/corrected-invoices';
import { dueByOffer } from '../../rules/due-date';
import { convertToPurchaseCurrency, invoiceCurrency } from '../../rules/foreign-invoice';
import {
  isOrdered,
  positiveAmountRefusal,
  type PurchaseRule,
  correctedId,
  type Correcting,
} from '../../rules/purchase';
import { mostLines } from '../../rules/share-costs';
import type { Purchase } from '../../state/purchase';
import { requireConfirmation } from '../../state/required-parts';
import { purchaseCommand } from '../purchase-command';
import type { BulkPurchaseEvent } from '../../events';
import { withInvoice } from '../../state/evolve/settlement';
import { findReplacedInvoices, findWaitingCorrection, isWaiting, tookTwoPeople } from '../../rules/waiting-invoices';
import { canBeVoided, invoiceVoidedEvent, isUndoneByTwo } from './deciding-invoices';
import { replacedReason } from '../../../../framework/approval';
import { withSameFigures } from '../../../../framework/replacing';
import { findSupplyingMember, ownSupplyRefusal } from '../../known-price/rules';
import { calculateRecordedAmounts, purchaseInvoiceFields, type InvoiceInput } from './invoice-input';
import { returnRefusal } from '../../rules/returns';

export const newInvoiceId = defineIdKind('invoice');

/** An inactive supplier is accepted too, since earlier purchases still have to be paid. */
const supplierIsKnown: PurchaseRule<InvoiceInput, SupplierLookups> = (_purchase, { data }, { supplier }) => {
  const isFromAssociation = data.supplierId === associationBook;
  if (isFromAssociation) return undefined;
  return supplier.state.status === 'ABSENT' ? noSuch('supplier', 'supplierId') : undefined;
};

const canBeCorrected: PurchaseRule<InvoiceInput> = (purchase, command, known) => {
  const invoiceId = correctedId(command.data);
  if (invoiceId === undefined) return undefined;
  const voidingRefusal = canBeVoided(purchase, { ...command, data: { invoiceId } }, known);
  return voidingRefusal && { ...voidingRefusal, field: 'corrects' };
};

/** Returns the purchase as it will be once the invoices that the new invoice replaces are voided. */
function withoutCorrected(purchase: Purchase, { corrects }: Correcting): Purchase {
  const { counted, waiting } = findReplacedInvoices(purchase, corrects);
  return compact([counted, waiting]).reduce((next, id) => withInvoice(next, id, { voided: true }), purchase);
}

/** A supplier uses each number only once, but a correction may keep the number of the invoice that it replaces. */
const hasUnusedNumber: PurchaseRule<InvoiceInput, AccountLookups> = (purchase, { data }, known) => {
  const supplierInvoices = purchase.invoices.filter(({ supplierId }) => supplierId === data.supplierId);
  const { counted: countingId, waiting: waitingId } = findReplacedInvoices(purchase, data.corrects);
  const keepsNumberOf = (invoiceId = '') => data.number === supplierInvoices.get(invoiceId)?.number;
  if (keepsNumberOf(countingId)) return undefined;
  return usedNumberRefusal(data.number, keepsNumberOf(waitingId) ? [] : supplierInvoices.values(), known);
};

const goodsAreFromAwardedSupplier: PurchaseRule<InvoiceInput> = (purchase, { data }) =>
  data.supplierId === requireConfirmation(purchase).supplierId || data.lines.every(({ kind }) => kind !== 'GOODS')
    ? undefined
    : refusal('NOT_AWARDED_GOODS');

/** A credit note must name a valid invoice of its supplier. All credit notes together must not exceed that invoice. */
const fitsCreditedInvoice: PurchaseRule<InvoiceInput> = (purchase, command) => {
  const { invoices } = withoutCorrected(purchase, command.data);
  const data = convertToPurchaseCurrency(purchase, command.data);
  if (data.credits === undefined) return undefined;
  const original = invoices.get(data.credits);
  const isValidInvoice = original && !original.voided && original.total.minor >= 0;
  if (!isValidInvoice || original.supplierId !== data.supplierId) return noSuch('invoice', 'credits');
  if (findWaitingCorrection(purchase, data.credits)) return refusal('CORRECTION_WAITS');
  // A credit note for a waiting invoice is approved with that invoice. So it must not replace a document that counts,
  // since the approver would not see that this document is voided.
  if (isWaiting(original) && findReplacedInvoices(purchase, data.corrects).counted) return refusal('INVOICE_WAITS');
  // The totals of credit notes are negative.
  const uncreditedMinor =
    original.total.minor + sumBy(findCreditNotes(invoices, data.credits), ({ total }) => total.minor);
  const total = data.total ?? sumGrossOfLines(data.lines, original.total.currency);
  return total.minor <= uncreditedMinor ? undefined : refusal('ABOVE_INVOICE');
};

const isPossibleReturn: PurchaseRule<InvoiceInput, AssociationLookups> = (purchase, { data }, { association }) => {
  if (!data.returned) return undefined;
  const amounts = calculateRecordedAmounts(purchase, data, getRules(association));
  return returnRefusal(withoutCorrected(purchase, data), { ...data, ...amounts });
};

const isNotInFuture: PurchaseRule<InvoiceInput> = (_purchase, { data: { invoicedAt }, now }) =>
  invoicedAt && invoicedAt > now ? refusal('OCCURRED_IN_THE_FUTURE', { field: 'invoicedAt' }) : undefined;

const hasPositiveAmounts: PurchaseRule<InvoiceInput> = (purchase, { data }) => {
  const inInvoiceCurrency = { ...purchase, currency: invoiceCurrency(purchase, data) };
  return findFirstRefusal(data.lines, ({ amount }, index) =>
    positiveAmountRefusal(inInvoiceCurrency, amount, `lines.${index}.amount`),
  );
};

/** The printed total may differ from the sum of the lines only by rounding. */
const totalMatchesLines: PurchaseRule<InvoiceInput> = (purchase, { data }) => {
  const { total, lines } = data;
  if (!total) return undefined;
  const sum = sumGrossOfLines(lines, invoiceCurrency(purchase, data));
  const isWithinRounding = Math.abs(total.minor - sum.minor) <= allowedRounding(lines);
  return moneyRefusal(sum, total, 'total') ?? (isWithinRounding ? undefined : refusal('WRONG_TOTAL', { sum }));
};

/** Each line is shared among all members, so a purchase with many members allows fewer lines. */
const hasNotTooManyLines: PurchaseRule<InvoiceInput> = (purchase, { data }) => {
  const most = mostLines(purchase);
  return data.lines.length <= most ? undefined : refusal('TOO_MANY_LINES', { most });
};

/** The total of all invoices that are not voided must stay small enough to calculate with exactly. */
const isWithinBounds: PurchaseRule<InvoiceInput> = (purchase, { data }) => {
  const otherInvoices = [...withoutCorrected(purchase, data).invoices.values()].filter(({ voided }) => !voided);
  const { lines } = convertToPurchaseCurrency(purchase, data);
  const amounts = [...lines.map(({ amount }) => amount), ...otherInvoices.map(({ total }) => total)];
  return amountRefusal(
    sumDecimalsBy(amounts, ({ minor }) => minor),
    'lines',
  );
};

const mayRecordInvoices: readonly PolicyOn<AssociationLookups & SupplierLookups & AccountLookups>[] = [
  requiresRole('TREASURER'),
  isNotClusterAgent,
];

/**
 * An invoice needs a second person if the supplier asks for more than was agreed, if it comes from another supplier, or
 * if the purchase was cancelled. The agreed amount has no tax, so `net` has none either.
 */
function differsFromAgreement(purchase: Purchase, supplierId: string, net: Money, tolerance: string): boolean {
  const asksForMoney = net.minor > 0;
  if (!asksForMoney) return false;
  if (purchase.status === 'CANCELLED') return true;
  if (supplierId !== requireConfirmation(purchase).supplierId) return true;
  return isAboveContract(purchase, tolerance, new Decimal(net.minor));
}

export const RecordInvoice = purchaseCommand({
  type: 'RecordInvoice',
  description:
    'A treasurer records a supplier’s invoice or credit note, or corrects one. If it matches the agreement, it is owed and shared among the members at once, otherwise when another person has approved it. So is a correction or a credit note for an invoice that took two people. It takes two people unless it matches what two people agreed.',
  fields: purchaseInvoiceFields,
  lookups: ({ association, data }) => ({
    ...withSupplier({ association, data }),
    account: accountStream(association, data.supplierId, bookOfCommand(data)),
  }),
  allowed: mayRecordInvoices,
  rules: [
    isOrdered,
    canBeCorrected,
    supplierIsKnown,
    hasUnusedNumber,
    goodsAreFromAwardedSupplier,
    isNotInFuture,
    hasPositiveAmounts,
    totalMatchesLines,
    hasNotTooManyLines,
    isWithinBounds,
    fitsCreditedInvoice,
    isPossibleReturn,
  ],
  allowedWhenClosed: true,
  replacesWaiting: withSameFigures,
  decide: (command, currentPurchase, known) => {
    const { id, now, data } = command;
    const rules = getRules(known.association);
    const purchase = withoutCorrected(currentPurchase, data);
    const correctedInvoice = currentPurchase.invoices.get(data.corrects ?? '');
    const amounts = calculateRecordedAmounts(purchase, data, rules);
    const invoicedAt = data.invoicedAt ?? correctedInvoice?.invoicedAt;
    const dueAt =
      data.dueAt ??
      correctedInvoice?.dueAt ??
      dueByOffer(purchase, data.supplierId, now) ??
      daysAfter(now, rules.paymentDueDays);
    const net = sumNetOfLines(amounts.lines, purchase.currency);
    // A correction voids a waiting invoice at once. An invoice that counts stands until its correction counts.
    const { counted: countingId, waiting: waitingId } = findReplacedInvoices(currentPurchase, data.corrects);
    // A credit note or a correction also needs a second person if the invoice that it changes needed one.
    const creditedInvoice = currentPurchase.invoices.get(data.credits ?? '');
    const waitsWithInvoice = isWaiting(creditedInvoice);
    const correctsWhatTookTwo = countingId !== undefined && isUndoneByTwo(currentPurchase, countingId);
    const needsApproval =
      waitsWithInvoice ||
      tookTwoPeople(creditedInvoice) ||
      correctsWhatTookTwo ||
      ownSupplyRefusal(findSupplyingMember(purchase, data.supplierId), command, known) !== undefined ||
      (amounts.recovered !== undefined && exceedsAgreedRate(purchase, amounts.lines)) ||
      differsFromAgreement(purchase, data.supplierId, net, rules.invoiceTolerance);
    // An undated invoice counts now. An undated correction counts on the day of the invoice that it corrects.
    const date = invoicedAt ? { invoicedAt } : dateTrade([now], correctedInvoice);
    const invoiceData = { ...data, ...amounts, ...date, ...ifSet({ corrects: countingId }), dueAt };
    const approvalFlags = {
      ...(needsApproval && { awaitsApproval: true as const }),
      ...(waitsWithInvoice && { waitsWithInvoice }),
    };
    // The supplier's account learns which invoices this one may replace, so that it inherits their write-offs.
    const formerField = !needsApproval && formerDocumentsField(currentPurchase, invoiceData);
    const voidedIds = compact(needsApproval ? [waitingId] : [waitingId, countingId]);
    return accept<BulkPurchaseEvent>(
      ...voidedIds.map((wrongId) => invoiceVoidedEvent(currentPurchase, wrongId, replacedReason)),
      {
        type: 'InvoiceRecorded',
        data: { ...invoiceData, ...formerField, ...approvalFlags, invoiceId: newInvoiceId(id) },
      },
    );
  },
});
