// Payments in the demonstration.
import { groupBy, instant, orThrow } from '@jointly/kernel';
import { afterDays, type ServerClock } from '../clock';
import { paper } from '../evidence';
import type { Cast, Member, Scene } from '../founding';
import { daysLate } from '../story/habits';
import { itemsOf, type Owed, type Money } from './questions';

export interface Payment {
  readonly party: { readonly kind: string; readonly id: string | undefined };
  readonly direction: string;
  readonly amount: Money;
  readonly reference: string;
  readonly paidAt?: string;
  readonly obligationId?: string;
  readonly advanceFor?: object;
}

/** Records payments, by default of today: the cashier enters them, and the treasurer confirms them. */
export function pay(
  { cast: { by }, clock }: Pick<Scene, 'cast' | 'clock'>,
  payments: readonly Payment[],
  evidence?: object,
): Promise<void> {
  const rows = payments.map((payment) => ({ paidAt: clock.now, ...payment, evidence }));
  return by.cashier.propose('enterPayments', { payments: rows }, by.treasurer);
}

/** Records today's payments, with a bank statement as their evidence. */
export function payByBank(cast: Cast, clock: ServerClock, payments: readonly Payment[]): Promise<void> {
  const lines = payments.map(({ direction, amount, reference }) => `${direction}  ${amount.amount}  ${reference}`);
  return pay({ cast, clock }, payments, paper(`Bank statement of ${clock.now.slice(0, 10)}`, ...lines));
}

/** How many bills each member has had. */
const billCounts = new WeakMap<Member, number>();

/** Counts a new bill of the member, and returns how many days late it is paid. Infinity means never. */
function takeNextDelay(member: Member): number {
  const earlierBillCount = billCounts.get(member) ?? 0;
  billCounts.set(member, earlierBillCount + 1);
  return daysLate[member.name]?.[earlierBillCount] ?? 0;
}

interface ScheduledPayment {
  readonly at: string;
  readonly payment: Payment;
}

/**
 * Schedules the payments of a joint action's open items. Most members pay after 21 days, and the supplier is paid on
 * the same day. A member that is listed in `daysLate` pays that many days after its bill is due, or never.
 */
export function schedulePayments(cast: Cast, clock: ServerClock, title: string, owed: readonly Owed[]): void {
  const punctualAt = clock.in(21);
  const schedule: ScheduledPayment[] = [];
  for (const member of cast.members) {
    const [bill] = itemsOf(owed, member.enterpriseId);
    if (!bill) continue;
    const delay = takeNextDelay(member);
    if (delay === Infinity) continue;
    const at = delay > 0 ? afterDays(bill.dueAt, delay) : punctualAt;
    schedule.push({ at, payment: buildFullPayment(bill, 'MEMBER', `${title}, ${member.name}`) });
  }
  const supplierBills = owed.filter(({ inFavourOf }) => inFavourOf !== 'ASSOCIATION');
  for (const bill of supplierBills)
    schedule.push({ at: punctualAt, payment: buildFullPayment(bill, 'SUPPLIER', title) });

  for (const [at, dueTogether] of groupBy(schedule, (scheduled) => scheduled.at)) {
    const payments = dueTogether.map(({ payment }) => payment);
    clock.at(instant(at), () => payByBank(cast, clock, payments));
  }
}

/** Builds the payment of a bill's whole unpaid amount, which is `open`. */
export const buildFullPayment = (
  { id, party, open }: Owed,
  kind: 'MEMBER' | 'SUPPLIER',
  reference: string,
): Payment => ({
  party: { kind, id: party?.id },
  direction: kind === 'MEMBER' ? 'IN' : 'OUT',
  amount: open,
  obligationId: id,
  reference,
});

/** Builds the full payments of members' bills. The reference of each payment is the member's name. */
export const buildMemberPayments = (bills: readonly Owed[]): Payment[] =>
  bills.map((bill) => buildFullPayment(bill, 'MEMBER', orThrow(bill.party, 'the member who owes a bill').name));
