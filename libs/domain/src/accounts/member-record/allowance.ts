// Calculates a member's allowance: how much it may order without paying ahead, if it has a good payment record.
//
// A bakery paid 900 on time in March, 700 in April and 200 in May. It has proved that it can pay 700 in a month, its
// second-best sum. If it owes 100, and has ordered for 250 without paying ahead, its allowance is 700 - 100 - 250 = 350.
// Such an order without a prepayment is a "waiver" (see waivers.ts). All of this follows from the member's account alone.
import { sumBy } from 'es-toolkit';
import { monthNumber, monthsLookedBack, secondLargest } from '@jointly/indicators';
import { groupBy, orThrow, type ActionRefKind, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { AssociationRules } from '../../party-states/association/rules';
import { currentDueDate, type AccountState, type Item, type OpenAccount } from '../state/account';
import { openItems } from '../state/balances';
import { isPrepayment } from '../state/item-ids';
import { allItems } from '../state/items';
import { isUnbilled } from './commitment';
import type { Counting } from './counting';
import { paidOnTime } from './outcomes';
import { computePaymentReliability } from './payment-record';

const purchaseKinds = new Set<ActionRefKind | undefined>(['bulkPurchase', 'orderRound']);

/** Lists the member's bills and prepayments for purchases. */
function listPurchaseDebts({ items }: OpenAccount): Item[] {
  return allItems(items).filter(({ observed, action, left }) => {
    const countsForReliability = observed !== undefined;
    const isReversed = left <= 0;
    return countsForReliability && !isReversed && purchaseKinds.has(action?.kind);
  });
}

/** Lists all that the member still has to pay, whatever it is for. */
export const listUnpaidDebts = (account: OpenAccount): Item[] =>
  openItems(account).filter(({ minor, kind }) => minor > 0 && kind !== 'WRITE_OFF');

/**
 * Calculates what the member has proved that it can pay in a month: the second-largest monthly sum that it paid on
 * time, so that one large month proves nothing. A prepayment counts only once its purchase is billed, because until then
 * the member could take it back.
 */
function calculateProvenAmount(account: OpenAccount, debts: readonly Item[], now: Instant, counting: Counting): number {
  const ageInMonths = (debt: Item): number => {
    const dueAt = orThrow(currentDueDate(account.items, debt), 'the due date of a debt');
    return monthNumber(now) - monthNumber(dueAt);
  };
  const isRecent = (debt: Item): boolean => ageInMonths(debt) >= 0 && ageInMonths(debt) < monthsLookedBack;
  const countedDebts = debts.filter((debt) => !isUnbilled(account, debt) && isRecent(debt));
  const months = groupBy(countedDebts, (debt) => String(ageInMonths(debt))).values();
  const paidOnTimeByMonth = [...months].map((month) => sumBy(month, (debt) => paidOnTime(account, debt, counting)));
  return secondLargest(paidOnTimeByMonth) ?? 0;
}

/**
 * Adds up what uses the allowance: unpaid bills, and waivers that are not billed yet. The member's earlier prepayment
 * and waiver in this joint action are left out, since its new order replaces them.
 */
function sumAmountInUse(account: OpenAccount, debts: readonly Item[], actionId: string): number {
  const isReplaced = ({ itemId, action }: Item): boolean => isPrepayment(itemId) && action?.id === actionId;
  const unpaidDebts = listUnpaidDebts(account).filter((item) => !isReplaced(item));
  let unbilledWaivers = 0;
  for (const [waivedActionId, waivedAmount] of account.waivers ?? []) {
    if (waivedActionId === actionId) continue;
    const bills = debts.filter(({ itemId, action }) => action?.id === waivedActionId && !isPrepayment(itemId));
    unbilledWaivers += Math.max(0, waivedAmount - sumBy(bills, ({ left }) => left));
  }
  return sumBy(unpaidDebts, ({ open }) => open) + unbilledWaivers;
}

/**
 * Returns the member's reliability by its account (`expected`), and its allowance for a joint action in minor units.
 */
export function computeAllowance(
  account: AccountState,
  actionId: string,
  now: Instant,
  rules: AssociationRules,
  counting: Counting,
) {
  if (account.status === 'ABSENT') return { expected: null, allowance: 0 };
  const memberId = account.whose.party.id as EnterpriseId;
  const { expected, goodRecord } = computePaymentReliability(account, memberId, now, rules, counting);
  if (!goodRecord) return { expected, allowance: 0 };
  const debts = listPurchaseDebts(account);
  const provenAmount = calculateProvenAmount(account, debts, now, counting);
  const usedAmount = sumAmountInUse(account, debts, actionId);
  return { expected, allowance: Math.max(0, provenAmount - usedAmount) };
}
