// Limits what the officers of a consortium can spend without a decision of its members.
import { money, type Money } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { refusal } from '../framework/refusals';
import { coveredByBudgets, leftOfBudget } from './budget';
import type { Subject } from './schemas';
import type { BookOwner, OwnerLookups } from './state';
import { calculateRuleAmount, ruleOn } from './statutes';

interface Spending {
  /** The id of the joint action or the own expense that the money is for; absent if there is none. */
  readonly on?: string | undefined;
  /** Including everything that was spent on the same thing before. */
  readonly total: Money;
}

/**
 * The refusal if the owner of the book may not spend this. Everything that makes a consortium owe or pay money uses
 * this rule. Associations have no such limit.
 */
export function spendingRefusal({ owner }: OwnerLookups, { on, total }: Spending) {
  if (!owner) return undefined;
  const allowed = mostToSpend(requireExisting(owner.state), on);
  return total.minor <= allowed.minor ? undefined : refusal('NOT_APPROVED_BY_OWNER', { approved: allowed });
}

/** What members approved for this thing, plus what the budget or the statutes leave to officers, whichever is more. */
export function mostToSpend(consortium: BookOwner, on?: string): Money {
  // Amounts that were approved for no joint action are credits on accounts, so they are not added here.
  const approved = consortium.approved.get(on ?? '')?.minor ?? 0;
  const byStatutes = limitByStatutes(consortium, on);
  // The budget covers only what is counted against it.
  const isCounted = on !== undefined && !isLoan(on);
  // Correcting an expense must not make its excess disappear.
  const excess = consortium.spending?.byThing.get(on ?? '')?.excess ?? 0;
  const byBudget = isCounted ? coveredByBudgets(consortium, on) - excess + leftOfBudget(consortium).minor : 0;
  return money(approved + Math.max(byStatutes, byBudget), consortium.currency);
}

/** A loan to a member has the consortium's own id. */
const isLoan = (on = ''): boolean => on.startsWith('consortium_');

/**
 * Calculates in minor units what the statutes let officers spend alone. A loan must also keep the general limit, so a
 * limit for one subject can only lower what they may lend.
 */
function limitByStatutes(consortium: BookOwner, on?: string): number {
  const limitOn = (subject?: Subject): number => {
    const limit = ruleOn(consortium, 'OFFICERS_UP_TO', subject);
    return limit ? calculateRuleAmount(limit, consortium).minor : 0;
  };
  return Math.min(limitOn(findDecisionSubject(on)), isLoan(on) ? limitOn() : Infinity);
}

/** The kind of decision that approves spending, by the prefix of the id of what the money is for. */
const subjectsByPrefix: Readonly<Partial<Record<string, Subject>>> = {
  purchase: 'AWARD',
  round: 'AWARD',
  sale: 'APPROVE_COSTS',
  campaign: 'APPROVE_COSTS',
  asset: 'INVEST',
  consortium: 'INVEST',
};

function findDecisionSubject(on = ''): Subject {
  const [prefix = ''] = on.split('_', 1);
  return subjectsByPrefix[prefix] ?? 'SPEND';
}
