// Rules that nobody decides in their own interest.
import type { EnterpriseId } from '@jointly/kernel';
import type { MemberLookups } from '../authority';
import { isDelegate, type Delegates } from '../authority/delegates';
import { refusal } from '../framework/refusals';
import type { ActionRule } from '../joint-action/commands-on';
import { actsFor } from '../parties/enterprise/state';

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
