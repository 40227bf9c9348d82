// Rules that a second person decides, and that nobody decides in their own interest.
import type { EnterpriseId, PersonId, Refusal } from '@jointly/kernel';
import type { MemberLookups } from '../authority';
import { isDelegate, actForSameEnterprise, type Delegates } from '../authority/delegates';
import type { ActionRule } from '../joint-action/commands-on';
import { actsFor } from '../parties/enterprise/state';
import { refusal } from '../framework/refusals';

/** Something that waits for a decision: who proposed it, and why it can't be decided any more, if so. */
interface Decidable {
  readonly by: PersonId;
  /** The joint action that it belongs to, if members' delegates decide too. */
  readonly in?: { readonly delegates: Delegates };
  readonly decided?: Refusal | undefined;
}

/**
 * The refusal if the proposal does not exist, is already decided, or has to be decided by another person. Delegates of
 * participants may decide too, but not on a proposal by a delegate of the same enterprise.
 * @param absent the refusal if there is no such proposal
 */
export function decisionRefusal(
  actor: PersonId,
  proposal: Decidable | undefined,
  absent: Refusal,
): Refusal | undefined {
  if (!proposal) return absent;
  if (proposal.decided || proposal.by === actor) return proposal.decided ?? refusal('SAME_PERSON');
  return proposal.in && actForSameEnterprise(proposal.in, proposal.by, actor) ? refusal('SAME_ENTERPRISE') : undefined;
}

/**
 * A person who acts for the enterprise, or ever acted for it in this joint action, can't check or decide anything about
 * it, such as its report of sales.
 */
export const notInOwnMatter: ActionRule<
  { readonly delegates: Delegates },
  { readonly enterpriseId: EnterpriseId },
  MemberLookups
> = ({ delegates }, { actor, now, data: { enterpriseId } }, { enterprise }) =>
  actsFor(enterprise.state, actor, now) || delegates.get(enterpriseId)?.has(actor) ? refusal('OWN_MATTER') : undefined;

/**
 * A person who ever acted for an enterprise in this joint action can't record or confirm figures that decide what each
 * participant gains, such as the weight of a lot or the prices that traders pay.
 */
export const isNoDelegate: ActionRule<{ readonly delegates: Delegates }, unknown> = (action, { actor }) =>
  isDelegate(action, actor) ? refusal('OWN_MATTER') : undefined;
