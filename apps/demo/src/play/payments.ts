// Payments in the demonstration.
import { groupBy, instant } from '@jointly/kernel';
import { afterDays, type ServerClock } from '../clock';
import { paper } from '../evidence';
import type { Cast, Member, Scene } from '../founding';
import { daysLate } from '../story/habits';
import { eventually, type Owed, type Money } from './questions';
import type { WithId } from '../actor';

export interface Payment {
  readonly party: { readonly kind: string; readonly id: string | undefined };
  readonly direction: string;
  readonly amount: Money;
  readonly reference: string;
  readonly obligationId?: string;
  readonly advanceFor?: object;
}

/** Records today's payments: the cashier enters them, and the treasurer confirms them. */
export function pay(
  { cast: { by }, clock }: Pick<Scene, 'cast' | 'clock'>,
  payments: readonly Payment[],
  evidence?: object,
): Promise<void> {
  const rows = payments.map((payment) => ({ ...payment, paidAt: clock.now, evidence }));
  return by.cashier.propose('enterPayments', { payments: rows }, by.treasurer);
}

/** Records today's payments, with the bank's list as their paper. */
export function payByBank(cast: Cast, clock: ServerClock, payments: readonly Payment[]): Promise<void> {
  const lines = payments.map(({ direction, amount, reference }) => `${direction}  ${amount.amount}  ${reference}`);
  return pay({ cast, clock }, payments, paper(`Bank statement of ${clock.now.slice(0, 10)}`, ...lines));
}

const ownCharges = '{ myObligations { id action { id } open { amount currency } } }';

/** The payments that settle a member's charges for a joint action. Waits until it has `count` charges. */
export const paymentsDueFrom = (
  { by, enterpriseId, name }: Member,
  actionId: string,
  count: number,
): Promise<Payment[]> =>
  eventually(`${name} is not charged`, async () => {
    const charges = await by.read<(Owed & { action: WithId | null })[]>(ownCharges);
    const payments = charges
      .filter(({ action }) => action?.id === actionId)
      .map((charge) => settling({ ...charge, party: { id: enterpriseId } }, 'MEMBER', name));
    return payments.length >= count ? payments : undefined;
  });

/** How many bills each member has had. */
const billed = new WeakMap<Member, number>();

function nextDaysLate(member: Member): number {
  const earlier = billed.get(member) ?? 0;
  billed.set(member, earlier + 1);
  return daysLate[member.name]?.[earlier] ?? 0;
}

/** Members pay their bills after 21 days, or as late as their habit is. The supplier is paid from their money. */
export function payInTime(cast: Cast, clock: ServerClock, title: string, owed: ReadonlyMap<string, Owed>): void {
  const ofMembers = cast.members.flatMap((member) => {
    const bill = owed.get(member.enterpriseId);
    const late = bill ? nextDaysLate(member) : Infinity;
    if (!bill || late === Infinity) return [];
    const payment = settling(bill, 'MEMBER', `${title}, ${member.name}`);
    return [{ at: late > 0 ? afterDays(bill.dueAt, late) : clock.in(21), payment }];
  });
  const toSupplier = [...owed.values()]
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
