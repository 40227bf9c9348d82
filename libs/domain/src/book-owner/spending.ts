// Limits what the officers of a consortium can spend without a decision of its members.
// Money is spent on a "purpose": a joint action, a loan, or an expense of the consortium itself.
// Example: a meeting approved 500 for a purchase, the statutes let officers spend 100 alone, and 300 are left of the
// budget. The officers may spend 500 + 300 = 800 on that purchase.
import { isIdOf, kindOfId, money, type ActionKind, type Money } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { refusal } from '../framework/refusals';
import { coveredByBudgets, leftOfBudget } from './budget';
import type { Subject } from './schemas';
import type { BookOwner, OwnerLookups } from './state';
import { calculateRuleAmount, ruleOn } from './statutes';

interface Spending {
  /** The id of the joint action or the own expense that the money is for; absent if there is none. */
  readonly on?: string | undefined;
  /** The new amount, plus everything that was spent on the same purpose before. */
  readonly total: Money;
}

/**
 * The refusal if the owner of the book may not spend this. Everything that makes a consortium owe or pay money uses
 * this rule. Associations have no such limit.
 */
export function spendingRefusal({ owner }: OwnerLookups, { on: purposeId, total }: Spending) {
  if (!owner) return undefined;
  const spendingLimit = mostToSpend(requireExisting(owner.state), purposeId);
  return total.minor <= spendingLimit.minor ? undefined : refusal('NOT_APPROVED_BY_OWNER', { approved: spendingLimit });
}

/**
 * Calculates the most that officers may spend on a purpose: the amount that members approved for it, plus the larger of
 * the amounts that the budget and the statutes allow.
 */
export function mostToSpend(consortium: BookOwner, purposeId?: string): Money {
  // Amounts that were approved for no joint action are credits on accounts, so they are not added here.
  const approvedAmount = consortium.approved.get(purposeId ?? '')?.minor ?? 0;
  const allowedByStatutes = limitByStatutes(consortium, purposeId);
  // The budget covers neither loans nor spending without a purpose.
  const budgetApplies = purposeId !== undefined && !isLoan(purposeId);
  // The excess is the part of an expense that was above the officers' limit. A correction must not make it allowed.
  const excess = consortium.spending?.byThing.get(purposeId ?? '')?.excess ?? 0;
  const allowedByBudget = budgetApplies
    ? coveredByBudgets(consortium, purposeId) - excess + leftOfBudget(consortium).minor
    : 0;
  return money(approvedAmount + Math.max(allowedByStatutes, allowedByBudget), consortium.currency);
}

/** Whether the purpose is a loan to a member. All such loans have the consortium's own id as their purpose. */
const isLoan = (purposeId = ''): boolean => isIdOf(purposeId, 'consortium');

/**
 * Calculates in minor units what the statutes let officers spend alone. A loan must also keep the general limit, so a
 * limit for one subject can only lower what they may lend.
 */
function limitByStatutes(consortium: BookOwner, purposeId?: string): number {
  const limitOn = (subject?: Subject): number => {
    const limit = ruleOn(consortium, 'OFFICERS_UP_TO', subject);
    return limit ? calculateRuleAmount(limit, consortium).minor : 0;
  };
  const limitOfSubject = limitOn(findDecisionSubject(purposeId));
  if (!isLoan(purposeId)) return limitOfSubject;
  const generalLimit = limitOn();
  return Math.min(limitOfSubject, generalLimit);
}

/** The kind of decision that approves spending, by the kind of joint action that the money is for. */
const subjectsByKind: Readonly<Record<ActionKind, Subject>> = {
  bulkPurchase: 'AWARD',
  orderRound: 'AWARD',
  jointSale: 'APPROVE_COSTS',
  campaign: 'APPROVE_COSTS',
  sharedAsset: 'INVEST',
  consortium: 'INVEST',
  recordedAction: 'SPEND',
};

function findDecisionSubject(purposeId = ''): Subject {
  const kind = kindOfId(purposeId);
  return kind ? subjectsByKind[kind] : 'SPEND';
}
