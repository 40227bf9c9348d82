// What the costs of shared assets and campaigns have in common.
import { described, type PersonId } from '@jointly/kernel';
import { secondPersonRefusal } from '../framework/approval';
import { refusal, noSuch } from '../framework/refusals';
import { idSchema } from '../framework/schemas';
import type { ActionRule } from '../joint-action/commands-on';

/** A cost that one person recorded. It may wait for another person, and it can be voided. */
export interface JudgedCost {
  readonly by: PersonId;
  readonly awaitsApproval?: true;
  readonly voided?: true;
}
interface Costing {
  readonly costs: { get(id: string): JudgedCost | undefined };
}
type CostRule = ActionRule<Costing, { readonly costId: string }>;

export const costIdField = { costId: described(idSchema, 'The cost, by the id that it got when it was recorded.') };

const notFound = noSuch('cost', 'costId');

export const isProposedByAnother: CostRule = ({ costs }, { actor, data: { costId } }) => {
  const cost = costs.get(costId);
  if (!cost) return notFound;
  if (cost.voided) return refusal('COST_VOIDED');
  if (!cost.awaitsApproval) return refusal('ALREADY_DECIDED', { status: 'approved', field: 'costId' });
  return secondPersonRefusal(actor, cost);
};

/** The cost must exist and not be voided. */
export const costStands: CostRule = ({ costs }, { data: { costId } }) => {
  const cost = costs.get(costId);
  if (!cost) return notFound;
  return cost.voided ? refusal('COST_VOIDED') : undefined;
};
