// What the costs of shared assets, campaigns and joint sales have in common.
import { described, type Instant, type PersonId, optional } from '@jointly/kernel';
import { secondPersonRefusal } from '../framework/approval';
import { refusal, noSuch } from '../framework/refusals';
import { idSchema, instantSchema } from '../framework/schemas';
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

export const incurredAtField = {
  incurredAt: optional(
    instantSchema,
    'When the cost counts in the books. Absent for the day of the corrected cost, or else of the last weighing or the campaign’s end, or else for now.',
  ),
};

export const isIncurredByNow: ActionRule<unknown, { readonly incurredAt?: Instant }> = (_action, { data, now }) =>
  data.incurredAt && data.incurredAt > now ? refusal('OCCURRED_IN_THE_FUTURE', { field: 'incurredAt' }) : undefined;

const notFound = noSuch('cost', 'costId');

/** The cost must wait for approval, and the actor must not be the person who recorded it. */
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

/** If the input names a wrong cost in `corrects`, that cost must exist and not be voided. */
export const correctedCostStands: ActionRule<Costing, { readonly corrects?: string }> = (action, command, known) => {
  const { corrects: costId } = command.data;
  const costRefusal = costId === undefined ? undefined : costStands(action, { ...command, data: { costId } }, known);
  return costRefusal && { ...costRefusal, field: 'corrects' };
};

/** The costs that a correction replaces. */
interface Replaced {
  /** The id of the replaced cost that counts in the books at present. */
  readonly counted: string | undefined;
  /** The ids of replaced costs that wait for approval: the named cost itself, or an earlier correction of it. */
  readonly waiting: readonly string[];
}

/** Finds the costs that end when a new cost corrects the one with the id `corrects`. */
export function findReplacedCosts({ costs }: Costing, corrects: string | undefined): Replaced {
  if (corrects === undefined) return { counted: undefined, waiting: [] };
  const validCosts = costs.filterNot(({ voided }) => voided === true);
  const correctedCost = validCosts.get(corrects);
  // A cost that waits for approval does not count yet. If it is itself a correction, its original still counts.
  const originalId = correctedCost?.awaitsApproval ? correctedCost.corrects : corrects;
  const countedId = originalId !== undefined && validCosts.has(originalId) ? originalId : undefined;
  const waitingCosts = validCosts.filter((cost, costId) => {
    const correctsSameCost = countedId !== undefined && cost.corrects === countedId;
    return cost.awaitsApproval && (costId === corrects || correctsSameCost);
  });
  return { counted: countedId, waiting: [...waitingCosts.keys()].sort() };
}

/** Returns the fields for the event that voids a cost because the cost `replacedBy` corrects it. */
export const voidedFor = (replacedBy: string) => ({ replacedBy, reason: 'It was corrected.' });
