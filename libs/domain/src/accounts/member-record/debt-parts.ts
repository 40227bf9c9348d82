// Divides a debt into parts by their due dates, and judges how each was paid. An outcome goes from "0" (not paid) to
// "1" (paid in time). `neutral` counts neither for nor against the member. Amounts are in minor units.
import { sortBy, sumBy, uniq } from 'es-toolkit';
import type { Discharge } from '@jointly/indicators';
import {
  daysAfter,
  groupBy,
  latest,
  neutral,
  observedAt,
  paymentOutcome,
  sumMinor,
  type Instant,
} from '@jointly/kernel';
import { isOfRecord } from '../chart';
import { currentDueDate, type Item, type OpenAccount } from '../state/account';
import { settlingCredits } from '../state/balances';
import { findChainId } from '../state/continued-bills';
import { requireItemDate } from '../state/items';
import type { Counting } from './counting';

/** What is due of a debt on one date. */
export interface DebtPart {
  readonly dueAt: Instant;
  readonly lateAfter: Instant;
  readonly graceDays: number;
  /** Whether its grace period ended while something was open. A later due date gives the member time again. */
  readonly hasLapsed: boolean;
  readonly minor: number;
  readonly open: number;
  /** The amount for goods that the member did not sign for, which never counts against it. */
  readonly unsigned: number;
  readonly credits: ReturnType<typeof settlingCredits>;
}

/** Lists the parts of these bills, the earliest first. */
export function listParts(account: OpenAccount, allBills: readonly Item[], counting: Counting): DebtPart[] {
  const standingBills = allBills.filter(({ left }) => left > 0);
  const dueDates = uniq(standingBills.flatMap((bill) => currentDueDate(account.items, bill) ?? [])).sort();
  return dueDates.map((dueAt) => {
    const bills = standingBills.filter((bill) => currentDueDate(account.items, bill) === dueAt);
    return {
      dueAt,
      lateAfter: counting.lateAfter(dueAt),
      graceDays: bills[0]?.observed?.graceDays ?? 0,
      hasLapsed: bills.some(({ lapsed }) => lapsed === dueAt),
      minor: sumBy(bills, ({ left }) => left),
      open: sumBy(bills, ({ open }) => open),
      unsigned: sumUnsigned(account, bills),
      credits: bills.flatMap((bill) => settlingCredits(account, bill)),
    };
  });
}

/** Lowering a bill leaves its unsigned amount as it was, so a bill that continues it would count those goods twice. */
function sumUnsigned({ items }: OpenAccount, bills: readonly Item[]): number {
  if (!bills.some(({ observed }) => observed?.unsigned)) return 0;
  const chains = [...groupBy(bills, (bill) => findChainId(items, bill)).values()];
  return sumBy(chains, (chain) => Math.max(...chain.map(({ observed }) => observed?.unsigned ?? 0)));
}

/** What nobody has paid of a part, and how much of that was written off. */
export function describeUnpaid({ dueAt, lateAfter, open, unsigned, credits }: DebtPart) {
  const lost = sumMinor(credits.filter(({ credit }) => credit.kind === 'WRITE_OFF'));
  const minor = Math.max(0, open + lost - unsigned);
  return { dueAt, lateAfter, minor, writtenOff: Math.min(lost, minor) };
}

type Observation = Pick<Discharge, 'outcome' | 'observedAt' | 'paidAt' | 'lateAfter' | 'unpaid'>;
type ObservedPart = Observation & { readonly minor: number };

/** Lists the amounts whose outcome is known: each settled one, and the open one once the grace period has ended. */
export function observePart(part: DebtPart): ObservedPart[] {
  const { open, credits, hasLapsed } = part;
  const amounts: ObservedPart[] = credits.map(({ credit, minor }) => ({ minor, ...observeCredit(credit, part) }));
  if (hasLapsed && open > 0) amounts.push({ minor: open, outcome: '0', observedAt: endOfGrace(part), unpaid: true });
  return withoutUnsigned(amounts, part);
}

const endOfGrace = ({ dueAt, lateAfter, graceDays }: DebtPart): Instant =>
  latest(lateAfter, daysAfter(dueAt, graceDays));

/**
 * Makes the amount that the member did not sign for neutral. That amount is first taken from the part of the debt that
 * has no outcome yet. The rest is taken from the worst parts, since a member pays first for what it agreed to.
 */
function withoutUnsigned(parts: ObservedPart[], { unsigned, minor: billed, dueAt }: DebtPart): ObservedPart[] {
  if (unsigned === 0) return parts;
  const amountWithoutOutcome = billed - sumMinor(parts);
  let remainingUnsignedAmount = Math.max(0, unsigned - amountWithoutOutcome);
  const unpaidFirst = ({ unpaid }: ObservedPart) => (unpaid ? 0 : 1);
  const worstFirst = sortBy(parts, ['outcome', unpaidFirst]);
  return worstFirst.flatMap((part) => {
    const countsAgainstMember = part.outcome !== '1' && part.outcome !== neutral;
    const minor = countsAgainstMember ? Math.min(remainingUnsignedAmount, part.minor) : 0;
    remainingUnsignedAmount -= minor;
    const split: ObservedPart[] = [
      { ...part, minor: part.minor - minor },
      { minor, outcome: neutral, observedAt: dueAt },
    ];
    return split.filter((piece) => piece.minor > 0);
  });
}

/** Judges the part of a debt that one credit settled. A write-off or a payment by somebody else counts as "0". */
function observeCredit(credit: Item, part: DebtPart): Observation {
  const { dueAt, lateAfter, graceDays } = part;
  const { kind, payer, guaranteed, paidAt, countsFrom } = credit;
  if (kind === 'WRITE_OFF') return { outcome: '0', observedAt: dueAt, unpaid: true };
  const isPaidByOthers = Boolean(payer ?? guaranteed);
  if (isPaidByOthers) return { outcome: '0', observedAt: paidAt ? observedAt(dueAt, paidAt, graceDays) : dueAt };
  const at = countsFrom ?? paidAt ?? requireItemDate(credit);
  // A debt can be set off against money that the association owed the member. Within the grace period, that says
  // nothing about the member. After the grace period, it counts as a late payment.
  const isSetOff = kind === 'OBLIGATION';
  // Officers choose when they record a sale, so its proceeds get no grace period.
  const isNeutral = isSetOff && at <= (countsFrom && isOfRecord(credit) ? lateAfter : endOfGrace(part));
  if (isNeutral) return { outcome: neutral, observedAt: dueAt };
  if (at <= lateAfter) return { outcome: '1', observedAt: at, paidAt: at };
  return {
    outcome: paymentOutcome(dueAt, at, graceDays),
    observedAt: observedAt(dueAt, at, graceDays),
    paidAt: at,
    lateAfter,
  };
}

/** The minor units of a bill that the member itself paid in time. */
export const paidOnTime = (account: OpenAccount, bill: Item, counting: Counting): number =>
  sumMinor(
    listParts(account, [bill], counting)
      .flatMap(observePart)
      .filter(({ outcome }) => outcome === '1'),
  );

export const isUnpaidOrLate = (part: DebtPart): boolean =>
  describeUnpaid(part).minor > 0 || observePart(part).some(({ outcome }) => outcome !== '1' && outcome !== neutral);

/** Whether any of these bills was overdue at this time, or had been paid late. */
export const wasLateAt = (account: OpenAccount, bills: readonly Item[], at: Instant, counting: Counting): boolean =>
  listParts(account, bills, counting).some((part) => part.lateAfter < at && isUnpaidOrLate(part));
