// Records, approves and voids the costs of a campaign. A cost within its budget line "counts" at once. A cost above it
// waits for a second person's approval. If the campaign has ended, `recountEvents` calculates each member's part again
// after every change.
import { compact, omit } from 'es-toolkit';
import { accept, ifSet, defineIdKind, described, refuse, type Money } from '@jointly/kernel';
import { dateTrade } from '../../accounts/settlement/trade-day';
import { mayKeepBooks, undoneByTwo, type AssociationLookups } from '../../authority';
import { getOrThrow } from '../../framework/get-or-throw';
import { noSuch } from '../../framework/refusals';
import { objectionSchema } from '../../framework/schemas';
import type { FundingLookups } from '../../funding/state';
import { areValidAmounts } from '../../joint-action/amounts';
import {
  correctedCostStands,
  correctsField,
  costIdField,
  costStands,
  findReplacedCosts,
  incurredAtField,
  isApprovedCost,
  isIncurredByNow,
  isProposedByAnother,
  voidedFor,
} from '../../joint-action/cost';
import {
  supplierDebt,
  creditorFields,
  supplierIsKnown,
  withCreditor,
  type CreditorLookups,
} from '../../joint-action/creditor';
import { evidenceSchema } from '../../parts/evidence';
import { higherCostsRefusal } from '../../joint-action/higher-costs';
import { campaignCommand, type CampaignRule } from './budget';
import { campaignCostFields, type CampaignData, type CampaignEvent } from './events';
import { markIfHeld, releaseIfEnded } from './last-day';
import { refusal } from './refusals';
import { recountEvents, totalSpent, withCampaignFunding } from './savings';
import { spentOn, type Campaign, type CampaignCost } from './state';

/** The id of the cost that this command records. */
export const newCampaignCostId = defineIdKind('cost');

export const namesBudgetLine: CampaignRule<{ readonly line: string; readonly amount: Money }> = (
  { lines },
  { data },
) => {
  if (!lines.some(({ name }) => name === data.line)) return noSuch('budget line', 'line');
  return data.amount.minor > 0 ? undefined : refusal('AMOUNT_NOT_POSITIVE');
};

function costData(campaign: Campaign, costId: string) {
  const cost = omit(getOrThrow(campaign.costs, costId), ['by', 'awaitsApproval', 'isApproved', 'voided', 'corrects']);
  return { campaignId: campaign.campaignId, costId, ...cost, ...releaseIfEnded(campaign, cost) };
}

function voidedEvent(
  campaign: Campaign,
  costId: string,
  explanation: Pick<CampaignData<'CampaignCostVoided'>, 'reason' | 'replacedBy'>,
): CampaignEvent {
  const data = { ...costData(campaign, costId), ...explanation };
  // A cost that still waits was never posted, so nothing of it is held.
  const isWaiting = campaign.costs.get(costId)?.awaitsApproval;
  return { type: 'CampaignCostVoided', data: isWaiting ? omit(data, ['isHeld', 'releasedAt']) : data };
}

const withoutCost = (campaign: Campaign, costId: string | undefined): Campaign =>
  costId === undefined ? campaign : { ...campaign, costs: campaign.costs.delete(costId) };

/** Returns the campaign as it will be once this cost counts, without the cost that it corrects. */
function withCounted(campaign: Campaign, costId: string, cost: CampaignCost): Campaign {
  const withoutCorrectedCost = withoutCost(campaign, cost.corrects);
  return { ...withoutCorrectedCost, costs: withoutCorrectedCost.costs.set(costId, omit(cost, ['awaitsApproval'])) };
}

export const isOverBudget = (campaign: Campaign, line: string): boolean =>
  campaign.lines.some(({ name, amount }) => name === line && spentOn(campaign, name) > amount.minor);

/** Returns the refusal if a cost raises the campaign's total above what a consortium may spend. */
const costRefusal = (before: Campaign, after: Campaign, known: AssociationLookups) =>
  higherCostsRefusal(known, { actionId: before.campaignId, before: totalSpent(before), after: totalSpent(after) });

export const withApproved = (campaign: Campaign, costId: string): Campaign =>
  withCounted(campaign, costId, getOrThrow(campaign.costs, costId));

const ownerMaySpend: CampaignRule<{ readonly costId: string }, AssociationLookups> = (campaign, { data }, known) =>
  costRefusal(campaign, withApproved(campaign, data.costId), known);

const fields = {
  ...campaignCostFields,
  ...creditorFields,
  ...correctsField,
  ...incurredAtField,
  evidence: described(evidenceSchema, 'The invoice or receipt.'),
};

export const RecordCampaignCost = campaignCommand<CreditorLookups & FundingLookups, typeof fields>({
  type: 'RecordCampaignCost',
  description:
    'A treasurer or coordinator records a cost of a campaign. If it exceeds its approved line, or corrects a cost that does, it counts once another person has approved it. It takes two people beyond the approved budget.',
  fields,
  lookups: (command) => ({ ...withCreditor(command), ...withCampaignFunding(command) }),
  allowed: [...mayKeepBooks, supplierIsKnown],
  rules: [namesBudgetLine, areValidAmounts('amount'), isIncurredByNow, correctedCostStands],
  decide: ({ id, now, actor: by, data: { corrects, ...data } }, campaign, known) => {
    const costId = newCampaignCostId(id);
    // Corrections form a chain. Suppose that A counts, its correction B waits for approval, and this cost corrects B.
    // B is voided at once. This cost is then recorded as correcting A, which stands until this one counts.
    const { counted: countingId, waiting: waitingIds } = findReplacedCosts(campaign, corrects);
    const wrongCost = countingId === undefined ? undefined : getOrThrow(campaign.costs, countingId);
    const debt = supplierDebt({ now, data: { ...ifSet({ dueAt: wrongCost?.dueAt }), ...data } }, known);
    // Without a stated day, a correction keeps the day of the cost that it names. A new cost counts today, or on the
    // last day of a campaign that has ended.
    const correctedCost = campaign.costs.get(corrects ?? '');
    const incurredAt = data.incurredAt ?? correctedCost?.incurredAt;
    const usualDate = dateTrade([campaign.ended?.tradedAt ?? now], correctedCost);
    const date = incurredAt ? { incurredAt, tradedAt: incurredAt } : usualDate;
    const cost = { ...data, ...debt, ...date, ...markIfHeld(campaign, date), ...ifSet({ corrects: countingId }) };
    const after = withCounted(campaign, costId, { ...cost, by });
    const overspendingRefusal = costRefusal(campaign, after, known);
    if (overspendingRefusal) return refuse(overspendingRefusal);
    const correctsApproved =
      wrongCost !== undefined && (wrongCost.isApproved === true || isOverBudget(campaign, wrongCost.line));
    const needsApproval = isOverBudget(after, cost.line) || correctsApproved;
    const voidedIds = compact(needsApproval ? waitingIds : [...waitingIds, countingId]);
    return accept<CampaignEvent>(
      ...voidedIds.map((wrongId) => voidedEvent(campaign, wrongId, voidedFor(costId))),
      {
        type: 'CampaignCostRecorded',
        data: {
          ...cost,
          costId,
          ...(needsApproval ? { awaitsApproval: true as const } : releaseIfEnded(campaign, cost)),
        },
      },
      ...(needsApproval ? [] : recountEvents(campaign, after, known)),
    );
  },
});

export const ApproveCampaignCost = campaignCommand<AssociationLookups & FundingLookups, typeof costIdField>({
  type: 'ApproveCampaignCost',
  description: 'Another person approves a cost that exceeds its line. From then on it counts.',
  isStep: true,
  fields: costIdField,
  lookups: withCampaignFunding,
  allowed: mayKeepBooks,
  rules: [isProposedByAnother, ownerMaySpend],
  decide: ({ data: { costId } }, campaign, known) => {
    // If the approved cost is a correction, its chain leads back to the cost that has counted so far.
    const { counted: countingId } = findReplacedCosts(campaign, costId);
    return accept<CampaignEvent>(
      ...(countingId ? [voidedEvent(campaign, countingId, voidedFor(costId))] : []),
      { type: 'CampaignCostApproved', data: costData(campaign, costId) },
      ...recountEvents(campaign, withApproved(campaign, costId), known),
    );
  },
});

const voidFields = { ...costIdField, reason: objectionSchema };

const voidCampaignCost = campaignCommand<AssociationLookups & FundingLookups, typeof voidFields>({
  type: 'VoidCampaignCost',
  description:
    'A treasurer or coordinator voids a wrong cost. What was paid for it pays the cost that is recorded in its place, or the supplier owes it back. It takes two people if a second person approved the cost.',
  fields: voidFields,
  lookups: withCampaignFunding,
  allowed: mayKeepBooks,
  rules: [costStands],
  decide: ({ data: { costId, reason } }, campaign, known) =>
    accept(voidedEvent(campaign, costId, { reason }), ...recountEvents(campaign, withoutCost(campaign, costId), known)),
});

/** `undoneByTwo` makes the command wait for a second person if a second person had approved the cost. */
export const VoidCampaignCost = undoneByTwo(voidCampaignCost, (campaign: Campaign, data) =>
  isApprovedCost(campaign, data),
);
