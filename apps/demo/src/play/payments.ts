// Payments in the demonstration.
import { groupBy, instant } from '@jointly/kernel';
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

/** Records today's payments, with the bank's list as their paper. */
export function payByBank(cast: Cast, clock: ServerClock, payments: readonly Payment[]): Promise<void> {
  const lines = payments.map(({ direction, amount, reference }) => `${direction}  ${amount.amount}  ${reference}`);
  return pay({ cast, clock }, payments, paper(`Bank statement of ${clock.now.slice(0, 10)}`, ...lines));
}

/** How many bills each member has had. */
const billed = new WeakMap<Member, number>();

function nextDaysLate(member: Member): number {
  const earlier = billed.get(member) ?? 0;
  billed.set(member, earlier + 1);
  return daysLate[member.name]?.[earlier] ?? 0;
}

/** Members pay their bills after 21 days, or as late as their habit is. The supplier is paid from their money. */
export function payInTime(cast: Cast, clock: ServerClock, title: string, owed: readonly Owed[]): void {
  const ofMembers = cast.members.flatMap((member) => {
    const [bill] = itemsOf(owed, member.enterpriseId);
    const late = bill ? nextDaysLate(member) : Infinity;
    if (!bill || late === Infinity) return [];
    const payment = settling(bill, 'MEMBER', `${title}, ${member.name}`);
    return [{ at: late > 0 ? afterDays(bill.dueAt, late) : clock.in(21), payment }];
  });
  const toSupplier = owed
    .filter(({ inFavourOf }) => inFavourOf !== 'ASSOCIATION')
    .map((bill) => ({ at: clock.in(21), payment: settling(bill, 'SUPPLIER', title) }));
  for (const [at, list] of groupBy([...ofMembers, ...toSupplier], (one) => one.at))
    clock.at(instant(at), () =>
      payByBank(
        cast,
        clock,
        list.map(({ payment }) => payment),
      ),
    );
}

/** The payment of all that is open of a bill. */
export const settling = ({ id, party, open }: Owed, kind: 'MEMBER' | 'SUPPLIER', reference: string): Payment => ({
  party: { kind, id: party?.id },
  direction: kind === 'MEMBER' ? 'IN' : 'OUT',
  amount: open,
  obligationId: id,
  reference,
});

/** The payments of these members' bills. Each names its payer. */
export const paymentsOf = (bills: readonly Owed[]): Payment[] =>
  bills.map((bill) => settling(bill, 'MEMBER', bill.party!.name));
