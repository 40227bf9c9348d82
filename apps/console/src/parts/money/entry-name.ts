// Names and dates the entries of an account, for a member's history and for statements.
import type { NameIn, Translate } from '@jointly/languages';
import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import { isAboveZero, plus, subtract, unlessZero } from './amounts';
import type { Money } from '../../texts/formatter';

interface Entry {
  readonly at: string;
  readonly datedAt?: string;
  readonly correctsDay?: boolean;
  readonly kind: NameIn<'money.entryKinds'>;
  readonly item: {
    readonly id: string;
    readonly kind?: string;
    readonly isPrepayment: boolean;
    readonly isOutlay?: boolean | null;
    readonly isReturned?: boolean | null;
    readonly undoes?: { readonly id: string; readonly kind?: string } | null;
  } | null;
  readonly amount: Money;
  /** The part of a payment or a correction that had been written off. After `withRecoveriesApart`, it marks the entry of that part. */
  readonly recovered?: Money | null;
}

/**
 * Returns the name of an account's entry, which is usually the name of its kind. Prepayments have names of their own,
 * and so have outlays, which a member paid to a supplier for the others. So do corrections after a dispute, whose ids
 * begin with "outcome_". `isOwn` words the name for the member whose account it is.
 */
export function entryName(
  t: Translate,
  { kind, item, correctsDay, recovered }: Omit<Entry, 'at' | 'amount'>,
  { isOwn = false } = {},
): string {
  if (correctsDay) return t(item?.kind === 'WRITE_OFF' ? 'money.writeOffCorrected' : 'money.dateCorrected');
  if (isOwn && item?.undoes?.kind === 'WRITE_OFF') return t('money.writeOffCancelled');
  if (recovered && kind === 'CORRECTION') return t('money.writeOffCorrected');
  if (recovered) return t(isAboveZero(recovered) ? 'money.recovered' : 'money.writtenOffAgain');
  if (isOwn && item?.isReturned) return t('money.returnedByBank');
  if (item?.isOutlay && kind === 'CREDIT') return t('money.outlay');
  if (item?.isOutlay && (kind === 'CHARGE' || kind === 'CORRECTION')) return t('money.outlayCorrected');
  if (item?.isPrepayment && (kind === 'CHARGE' || kind === 'CREDIT')) return t(`money.beforeOrder.${kind}`);
  if (kind === 'CORRECTION' && item?.id.startsWith('outcome_')) return t('money.afterDispute');
  return (isOwn && t.optional(`money.ownEntryKinds.${kind}`)) || t(`money.entryKinds.${kind}`);
}

interface Days {
  /** When it was booked, which may be on the day of its approval. Until then: when it was recorded. */
  readonly at: string;
  /** The accounting date, on which the entry counts in the books. */
  readonly datedAt: string;
  /** The entry's original date, if that lies in a year that was already closed. */
  readonly belongsAt?: string | null;
  readonly status?: string;
}

/**
 * Writes an entry's accounting date. It adds the original date if that lies in a closed year. Otherwise it adds the day
 * on which the entry was booked or recorded, if that is another day.
 */
export function describeDays(
  { t, format }: Pick<MemberVisit, 't' | 'format'>,
  { at, datedAt, belongsAt, status = 'POSTED' }: Days,
): string {
  if (belongsAt) return joinWithCommas(format.day(datedAt), t('year.belongsTo', { day: format.dayAndYear(belongsAt) }));
  const day = format.day(datedAt);
  const recorded = format.day(at);
  return day === recorded
    ? day
    : t(status === 'POSTED' ? 'money.bookedLater' : 'money.recordedLater', { day, recorded });
}

/** Says from which day a payment counts in the member's record, if it was entered late and without evidence. */
export const countedFrom = (
  { t, format }: Pick<MemberVisit, 't' | 'format'>,
  item: { readonly countedAt: string | null } | null,
) => item?.countedAt && t('money.evidence.countedFrom', { day: format.day(item.countedAt) });

const add = (first: Money, second?: Money | null): Money => ({
  ...first,
  amount: plus(first.amount, second?.amount ?? '0'),
});

/**
 * A later entry can change what a payment has recovered, for example if the write-off is withdrawn. That is booked on
 * the payment's day. This joins the payment and its correction.
 * @param entries the earliest first
 */
export function withCorrectedRecoveries<Line extends Entry & { readonly balance: Money }>(
  entries: readonly Line[],
): Line[] {
  const joined: Line[] = [];
  for (const entry of entries) {
    const payment = joined.at(-1);
    const movesLoss = entry.correctsDay && entry.item?.kind === 'WRITE_OFF' && entry.datedAt === payment?.datedAt;
    if (!payment || !movesLoss || !(payment.recovered || payment.kind === 'PAYMENT_IN')) {
      joined.push(entry);
      continue;
    }
    const sums = {
      amount: add(entry.amount, payment.amount),
      recovered: unlessZero(add(entry.amount, payment.recovered)),
    };
    joined[joined.length - 1] = { ...payment, ...sums, balance: entry.balance };
  }
  return joined;
}

/**
 * Shows a payment or a correction in full, and what it recovered as an entry of its own. A payment of 170 that lowered
 * the balance by 120 becomes +50 and -170. The entry that raises the balance comes first, so that no credit appears.
 * @param entries the earliest first
 */
export function withRecoveriesApart<Line extends Entry & { readonly balance: Money }>(
  entries: readonly Line[],
): Line[] {
  return entries.flatMap((entry): Line[] => {
    const { recovered, amount, balance } = entry;
    if (!recovered) return [entry];
    const payment = { ...entry, amount: subtract(amount, recovered), recovered: null };
    const recovery = { ...entry, amount: recovered, item: null };
    const [first, second] = isAboveZero(recovered) ? [recovery, payment] : [payment, recovery];
    return [{ ...first, balance: subtract(balance, second.amount) }, second];
  });
}

/** The ids of a correction's steps differ only in an ending such as "_2". */
const getCorrectionId = ({ item }: Entry) => item?.id.replace(/_\d+$/, '');

const isOneCorrection = (earlier: Entry, later: Entry): boolean =>
  earlier.kind === 'CORRECTION' &&
  later.kind === 'CORRECTION' &&
  earlier.at === later.at &&
  earlier.datedAt === later.datedAt &&
  getCorrectionId(earlier) === getCorrectionId(later);

/**
 * A correction can be booked in several steps. This joins them into one entry with their sum.
 * @param entries the earliest first
 */
export function withJoinedSteps<AccountEntry extends Entry>(entries: readonly AccountEntry[]): AccountEntry[] {
  const joined: AccountEntry[] = [];
  for (const entry of entries) {
    const previousEntry = joined.at(-1);
    if (previousEntry && isOneCorrection(previousEntry, entry)) {
      const { item, amount, recovered } = previousEntry;
      const recovery = recovered && { recovered: unlessZero(add(recovered, entry.recovered)) };
      joined[joined.length - 1] = { ...entry, item, amount: add(amount, entry.amount), ...recovery };
    } else {
      joined.push(entry);
    }
  }
  return joined;
}
