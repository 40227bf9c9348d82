// Names and dates the entries of an account, for a member's history and for statements.
import type { NameIn, Translate } from '@jointly/languages';
import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import { plus } from './amounts';

interface Entry {
  readonly at: string;
  readonly kind: NameIn<'money.entryKinds'>;
  readonly item: { readonly id: string; readonly isPrepayment: boolean } | null;
  readonly amount: { readonly amount: string; readonly currency: string };
}

/**
 * What an entry of an account is called. A payment before the order has a name of its own, since it is no bill.
 * So does a correction after a dispute, which has the id of the dispute's outcome.
 */
export function entryName(t: Translate, { kind, item }: Pick<Entry, 'kind' | 'item'>): string {
  if (item?.isPrepayment && (kind === 'CHARGE' || kind === 'CREDIT')) return t(`money.beforeOrder.${kind}`);
  return kind === 'CORRECTION' && item?.id.startsWith('outcome_')
    ? t('money.afterDispute')
    : t(`money.entryKinds.${kind}`);
}

interface Days {
  /** When it was booked, which may be on the day of its approval. Until then: when it was recorded. */
  readonly at: string;
  readonly datedAt: string;
  readonly belongsAt?: string | null;
  readonly status?: string;
}

/** The day on which an entry counts, with the day in a closed year that it belongs to, or another day of booking. */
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

/** The ids of a correction's steps differ only in an ending such as "_2". */
const getCorrectionId = ({ item }: Entry) => item?.id.replace(/_\d+$/, '');

const isOneCorrection = (earlier: Entry, later: Entry): boolean =>
  earlier.kind === 'CORRECTION' &&
  later.kind === 'CORRECTION' &&
  earlier.at === later.at &&
  getCorrectionId(earlier) === getCorrectionId(later);

/**
 * A correction can be booked in several steps. This joins them into one entry with their sum.
 * @param entries the earliest first
 */
export function withJoinedSteps<Joined extends Entry>(entries: readonly Joined[]): Joined[] {
  const joined: Joined[] = [];
  for (const entry of entries) {
    const before = joined.at(-1);
    if (before && isOneCorrection(before, entry)) {
      const amount = { ...entry.amount, amount: plus(before.amount.amount, entry.amount.amount) };
      joined[joined.length - 1] = { ...entry, item: before.item, amount };
    } else {
      joined.push(entry);
    }
  }
  return joined;
}
