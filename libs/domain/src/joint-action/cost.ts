// What the costs of shared assets and campaigns have in common.
import { described, type PersonId, optional } from '@jointly/kernel';
import { secondPersonRefusal } from '../framework/approval';
import { refusal, noSuch } from '../framework/refusals';
import { idSchema } from '../framework/schemas';
import type { ActionRule } from '../joint-action/commands-on';
import type { Map } from 'immutable';

/** A cost that one person recorded. It may wait for another person, and it can be voided. */
export interface JudgedCost {
  readonly by: PersonId;
  readonly awaitsApproval?: true;
  /** Set once another person has approved it. */
  readonly isApproved?: true;
  readonly voided?: true;
  /** The wrong cost that this one replaces. */
  readonly corrects?: string;
}
interface Costing {
  readonly costs: Map<string, JudgedCost>;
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

export const isApprovedCost = (
  { costs }: Costing,
  { costId = '' }: { readonly costId?: string | undefined },
): boolean => costs.get(costId)?.isApproved === true;

export const correctsField = {
  corrects: optional(
    idSchema,
    'The wrong cost that this one replaces. If this one needs approval, the wrong one counts until then.',
  ),
};

export const correctedCostStands: ActionRule<Costing, { readonly corrects?: string }> = (action, command, known) => {
  const { corrects: costId } = command.data;
  const refused = costId === undefined ? undefined : costStands(action, { ...command, data: { costId } }, known);
  return refused && { ...refused, field: 'corrects' };
};

/** The costs that a correction replaces. */
interface Replaced {
  /** The one that counts at present. */
  readonly counted: string | undefined;
  /** Those that wait for approval: the named cost itself, or an earlier correction of it. */
  readonly waiting: readonly string[];
}

export function findReplacedCosts({ costs }: Costing, corrects: string | undefined): Replaced {
  if (corrects === undefined) return { counted: undefined, waiting: [] };
  const standing = costs.filterNot(({ voided }) => voided === true);
  const named = standing.get(corrects);
  const original = named?.awaitsApproval ? named.corrects : corrects;
  const counted = original !== undefined && standing.has(original) ? original : undefined;
  const waiting = standing.filter(
    (cost, costId) => cost.awaitsApproval && (costId === corrects || (counted && cost.corrects === counted)),
  );
  return { counted, waiting: [...waiting.keys()].sort() };
}

/** What the event that voids a cost says if another cost replaces it. */
export const voidedFor = (replacedBy: string) => ({ replacedBy, reason: 'It was corrected.' });
