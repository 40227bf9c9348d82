// The command that ends a campaign, such as a fair, can list its last bills. This file checks and records them. If one
// exceeds its line of the budget, the whole command waits for a second person.
import type { Static } from '@sinclair/typebox';
import {
  described,
  inputRefusal,
  lookUpFurther,
  named,
  optional,
  partId,
  sumAmounts,
  systemActor,
  type Command,
} from '@jointly/kernel';
import type { TradeDay } from '../../accounts/settlement/trade-day';
import type { AssociationLookups } from '../../authority';
import { findFirstRefusal } from '../../framework/first-refusal';
import { listSchema, objectSchema } from '../../framework/schemas';
import { moneyRefusal } from '../../joint-action/amounts';
import {
  creditorFields,
  supplierDebt,
  supplierIsKnown,
  withCreditor,
  type CreditorLookups,
} from '../../joint-action/creditor';
import { higherCostsRefusal } from '../../joint-action/higher-costs';
import { evidenceSchema } from '../../parts/evidence';
import type { CampaignRule } from './budget';
import { campaignCostFields, type CampaignEvent } from './events';
import { totalSpent } from './savings';
import { isOverBudget, namesBudgetLine } from './spending';
import type { Campaign } from './state';

const cost = objectSchema({
  ...campaignCostFields,
  ...creditorFields,
  evidence: described(evidenceSchema, 'The invoice or receipt.'),
});

export const finalCostsSchema = optional(
  listSchema(named('FinalCampaignCost', 'A bill that counts on the last day.', cost), 50),
  'What is not recorded yet. If one exceeds its line, the end waits for another person.',
);

export interface FinalCosts {
  readonly costs?: readonly Static<typeof cost>[];
}

/** Returns the campaign as it will be, for calculating totals. */
export const withFinalCosts = (campaign: Campaign, { costs = [] }: FinalCosts): Campaign => ({
  ...campaign,
  costs: campaign.costs.merge(costs.map((row, index) => [`${index}`, { ...row, by: systemActor }])),
});

export const listOverspentCosts = (campaign: Campaign, { costs = [] }: FinalCosts) =>
  costs.filter(({ line }) => isOverBudget(withFinalCosts(campaign, { costs }), line));

/** An end can be sent again, which must not bill its costs twice. */
function repeatRefusal({ costs }: Campaign, row: Static<typeof cost>) {
  const isRecorded = costs.some(
    ({ line, amount, supplierId, voided }) =>
      !voided && line === row.line && amount.minor === row.amount.minor && supplierId === row.supplierId,
  );
  return isRecorded
    ? inputRefusal('amount', 'is recorded already. Leave it out, or record a second bill separately')
    : undefined;
}

export const areValidCosts: CampaignRule<FinalCosts, AssociationLookups> = (campaign, command, known) => {
  const { costs = [] } = command.data;
  const rowRefusal = findFirstRefusal(costs, (data, index) => {
    const row = { ...command, data };
    const found =
      namesBudgetLine(campaign, row, known) ??
      moneyRefusal(campaign, data.amount, 'amount') ??
      repeatRefusal(campaign, data) ??
      supplierIsKnown(row, campaign, lookUpFurther(known, withCreditor(row)) as CreditorLookups);
    return found && { ...found, field: `costs.${index}.${found.field ?? 'amount'}` };
  });
  const before = totalSpent(campaign);
  return (
    rowRefusal ??
    higherCostsRefusal(known, { actionId: campaign.campaignId, before, after: before + sumAmounts(costs) })
  );
};

export function recordFinalCosts(
  { id, now, data }: Command<FinalCosts>,
  campaign: Campaign,
  date: TradeDay,
  known: AssociationLookups,
): CampaignEvent[] {
  const overspentCosts = listOverspentCosts(campaign, data);
  return (data.costs ?? []).map((row, index) => {
    const ids = { campaignId: campaign.campaignId, costId: partId('cost', id, `${index}`) };
    const approval = overspentCosts.includes(row) && { isApproved: true as const };
    const debt = supplierDebt({ now, data: row }, known);
    return { type: 'CampaignCostRecorded', data: { ...ids, ...row, ...debt, ...date, ...approval } };
  });
}
