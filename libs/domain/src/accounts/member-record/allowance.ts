// Calculates a member's allowance: how much it may order without paying ahead, if it has a good payment record. The
// allowance is what the member has proved that it can pay in a month, less what it owes and has ordered on trust. The
// part of the allowance that one joint action uses is a waiver. All of this follows from the member's account alone.
// An item's `left` is the part that was not reversed. Only debts that count for reliability have `observed`.
import { sumBy } from 'es-toolkit';
import { monthNumber, monthsLookedBack, secondLargest } from '@jointly/indicators';
import {
  groupBy,
  ifSet,
  money,
  orThrow,
  type ActionRefKind,
  type AssociationId,
  type EnterpriseId,
  type Instant,
  type JsonObject,
  type Money,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { accountStream, bookOf } from '../../framework/streams';
import type { AssociationRules } from '../../party-states/association/rules';
import type { Action } from '../events';
import type { Waiver } from '../rules/waiver';
import { isPrepayment } from '../state/item-ids';
import { currentDueDate, type AccountState, type Item, type OpenAccount } from '../state/account';
import { creditForAction, openItems } from '../state/balances';
import { allItems } from '../state/items';
import { computePaymentReliability } from './payment-record';
import { isUnbilled } from './commitment';
import { getCounting, type Counting } from './counting';
import { paidOnTime } from './outcomes';

const purchaseKinds = new Set<ActionRefKind | undefined>(['bulkPurchase', 'orderRound']);

/** The member's bills and prepayments for purchases. */
const purchaseDebts = ({ items }: OpenAccount): Item[] =>
  allItems(items).filter(({ observed, action, left }) => observed && left > 0 && purchaseKinds.has(action?.kind));

/**
 * Calculates what the member has proved that it can pay in a month: the second-largest monthly sum that it paid on
 * time. This is at most half of all that it paid. A prepayment counts once its purchase is billed. Until then the
 * member could take it back.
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
function amountInUse(account: OpenAccount, debts: readonly Item[], actionId: string): number {
  const isReplaced = ({ itemId, action }: Item): boolean => isPrepayment(itemId) && action?.id === actionId;
  const unpaidDebts = openItems(account).filter((item) => isDebt(item) && !isReplaced(item));
  let unbilledWaivers = 0;
  for (const [waivedActionId, waivedAmount] of account.waivers ?? []) {
    if (waivedActionId === actionId) continue;
    const bills = debts.filter(({ itemId, action }) => action?.id === waivedActionId && !isPrepayment(itemId));
    unbilledWaivers += Math.max(0, waivedAmount - sumBy(bills, ({ left }) => left));
  }
  return sumBy(unpaidDebts, ({ open }) => open) + unbilledWaivers;
}

const isDebt = ({ minor, kind }: Item): boolean => minor > 0 && kind !== 'WRITE_OFF';

/**
 * Returns the member's reliability by its account (`expected`), and its allowance for a joint action in minor units.
 */
function computeAllowance(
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
  const debts = purchaseDebts(account);
  const provenAmount = calculateProvenAmount(account, debts, now, counting);
  const usedAmount = amountInUse(account, debts, actionId);
  return { expected, allowance: Math.max(0, provenAmount - usedAmount) };
}

/** How much of a cost the member need not pay ahead for, with all that an audit needs to compute it again. */
export function computeWaiver(
  { state, revision: accountRevision }: Pick<StreamState<AccountState>, 'state' | 'revision'>,
  { minor: cost, currency }: Money,
  actionId: string,
  now: Instant,
  rules: AssociationRules,
  counting: Counting,
): Waiver {
  const { expected, allowance } = computeAllowance(state, actionId, now, rules, counting);
  return {
    amount: money(Math.min(cost, allowance), currency),
    allowance: money(allowance, currency),
    ...ifSet({ expected }),
    formulaVersion: counting.formulaVersion,
    rulesVersion: rules.version,
    accountRevision,
  };
}

/** The lookup of the account, for the decision of a member's command. */
export const withAccount = (
  association: AssociationId,
  actionId: string,
  data?: JsonObject,
): Record<string, StreamId> =>
  data ? { account: accountStream(association, data['enterpriseId'] as string, bookOf(actionId)) } : {};

/**
 * Builds the field `waiver` of an event. The field is left out if the account was not looked up, which can happen if
 * the terms of the joint action changed in the same moment.
 */
export function waiverFields(
  cost: Money,
  actionId: string,
  now: Instant,
  { account, association }: AssociationLookups & { readonly account?: StreamState<AccountState> },
): { readonly waiver?: Waiver } {
  if (!account) return {};
  const { rules, timeZone } = requireExisting(association.state);
  return { waiver: computeWaiver(account, cost, actionId, now, rules, getCounting(timeZone)) };
}

/**
 * Calculates what counts as paid ahead for a joint action: the member's credit plus its waiver. With a waiver, the
 * member's open debts are added back. They have lowered both the credit and the waiver, and must count only once.
 */
export function amountPaidAhead(
  account: AccountState,
  action: Pick<Action, 'kind' | 'id'>,
  waivedAmount: number,
): number {
  const credit = creditForAction(account, action);
  if (waivedAmount === 0 || account.status === 'ABSENT') return credit;
  return waivedAmount + credit + sumBy(openItems(account).filter(isDebt), ({ open }) => open);
}
