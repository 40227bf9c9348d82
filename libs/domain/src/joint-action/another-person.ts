// Rules that nobody decides in their own interest.
import type { MemberLookups } from '../authority';
import { isDelegate, type Delegates } from '../authority/delegates';
import { refusal } from '../framework/refusals';
import type { ActionRule } from '../joint-action/commands-on';
import { everMandated } from '../party-states/enterprise/state';

/**
 * A person who ever acted for the enterprise can't check or decide anything about it, such as its report of sales.
 * Former delegates are refused too, so that nobody can get around the rule by giving up a mandate for a day.
 */
export const notInOwnMatter: ActionRule<unknown, unknown, MemberLookups> = (_action, { actor }, { enterprise }) =>
  everMandated(enterprise.state, actor) ? refusal('OWN_MATTER') : undefined;

/**
 * A person who ever acted for an enterprise in this joint action can't record or confirm figures that decide what each
 * participant gains, such as the weight of a lot or the prices that traders pay.
 */
export const isNoDelegate: ActionRule<{ readonly delegates: Delegates }, unknown> = (action, { actor }) =>
  isDelegate(action, actor) ? refusal('OWN_MATTER') : undefined;
