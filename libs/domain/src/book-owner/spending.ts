// Limits what the officers of a consortium can spend without a decision of its members.
import { money, type Money } from '@jointly/kernel';
import type { AssociationLookups } from '../authority';
import { requireExisting } from '../framework/existing';
import { refusal } from '../framework/refusals';
import type { Subject } from './schemas';
import { amountIn, ruleOn } from './statutes';

interface Spending {
  /** The id of the joint action that the money is for; absent if there is none. */
  readonly on?: string | undefined;
  /** Including everything that was spent on the same thing before. */
  readonly total: Money;
}

/**
 * The refusal if the owner of the book may not spend this: it is more than a consortium's members decided on, and more
 * than its statutes allow its officers to spend alone. Everything that makes a consortium owe or pay money uses this
 * rule. Associations have no such limit.
 */
export function spendingRefusal({ owner }: Pick<AssociationLookups, 'owner'>, { on, total }: Spending) {
  if (!owner) return undefined;
  const consortium = requireExisting(owner.state);
  // Amounts that were approved for no joint action are credits on accounts. `total` does not include them.
  const approved = consortium.approved.get(on ?? '') ?? money(0, consortium.currency);
  const limit = ruleOn(consortium, 'OFFICERS_UP_TO', subjectOf(on));
  const officersLimit = limit ? amountIn(limit, consortium).minor : 0;
  return total.minor <= approved.minor + officersLimit ? undefined : refusal('NOT_APPROVED_BY_OWNER', { approved });
}

const subjectOf = (on?: string): Subject =>
  on === undefined ? 'SPEND' : on.startsWith('purchase_') ? 'AWARD' : 'INVEST';
