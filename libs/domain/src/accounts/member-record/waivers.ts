// A waiver lets a member with a good payment record order without paying ahead. It is the part of the member's allowance
// that one joint action uses, and is recorded in the event of the order.
import { sumBy } from 'es-toolkit';
import {
  ifSet,
  money,
  type AssociationId,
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
import type { AccountState } from '../state/account';
import { creditForAction } from '../state/balances';
import { computeAllowance, listUnpaidDebts } from './allowance';
import { getCounting, type Counting } from './counting';

/**
 * How much of a cost the member need not pay ahead for, with all that an audit needs to compute it again. The result's
 * `expected` is the member's reliability, from 0 to 1.
 * @param counting the rules by which payments are judged as on time or late, in one version of the formula
 */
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
 * member's open debts are added back, because they have lowered both the credit and the waiver, and must count only
 * once. A member has paid 300 ahead and owes 100, so its credit is 200. The debt has also lowered its waiver from 700 to
 * 600. It may order for 200 + 600 + 100 = 900.
 */
export function amountPaidAhead(
  account: AccountState,
  action: Pick<Action, 'kind' | 'id'>,
  waivedAmount: number,
): number {
  const credit = creditForAction(account, action);
  if (waivedAmount === 0 || account.status === 'ABSENT') return credit;
  return waivedAmount + credit + sumBy(listUnpaidDebts(account), ({ open }) => open);
}
