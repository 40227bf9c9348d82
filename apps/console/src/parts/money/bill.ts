import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';

interface Booking {
  readonly start: string;
  readonly end: string;
  readonly fee?: { readonly cause: keyof typeof feeNames; readonly charge: { readonly id: string } | null } | null;
}

const feeNames = { NO_SHOW: 'equipment.prices.noShowFee', LATE_RELEASE: 'equipment.prices.lateReleaseFee' } as const;

export interface Bill {
  readonly id?: string;
  readonly kind?: string;
  readonly action: { readonly title?: string | null; readonly timeZone?: string } | null;
  /** For dues: the title of their run. For a consortium's decision to spend: what it is for. */
  readonly purpose?: string | null;
  readonly invoiceNumber?: string | null;
  readonly memberInvoice?: { readonly id: string; readonly kind?: 'INVOICE' | 'CREDIT_NOTE' } | null | undefined;
  /** For the use of an asset. */
  readonly booking?: Booking | null;
}

/**
 * What a bill is for, such as "Fertiliser, Invoice 12" or "Press, 5 January, 9:00 – 11:00". It tells apart bills of the
 * same amount.
 */
export function billFor(
  { t, format }: Pick<MemberVisit, 't' | 'format'>,
  { id, kind, action, purpose, invoiceNumber, memberInvoice, booking }: Bill,
): string {
  // An asset can have a time zone of its own.
  const localFormat = action?.timeZone ? format.inZone(action.timeZone) : format;
  // A booking that was shortened late has both a fee and a bill for its use.
  const fee = booking?.fee;
  const isFee = fee?.charge && fee.charge.id === id;
  // A supplier's credit note is posted as a correction with the id of that document.
  const isSuppliersCredit = kind === 'CORRECTION' && /^(invoice|roundInvoice)_[^_]+$/.test(id ?? '');
  // Downloads of the books keep their texts, and load no `memberInvoice`.
  const isCreditNote = memberInvoice === null ? isSuppliersCredit : memberInvoice?.kind === 'CREDIT_NOTE';
  const nameInvoice = (number: string) =>
    isCreditNote ? `${t('invoices.kind.CREDIT_NOTE')} ${number}` : t('purchase.history.invoice', { number });
  return joinWithCommas(
    purpose ?? action?.title,
    isFee ? t(feeNames[fee.cause]) : undefined,
    booking && `${localFormat.day(booking.start)}, ${localFormat.span(booking)}`,
    invoiceNumber && nameInvoice(invoiceNumber),
  );
}
