// Costs of a campaign, and what members sold because of it.
import { omit } from 'es-toolkit';
import { accept, money, newIdOf, described, recordAs, type EnterpriseId, type Money } from '@jointly/kernel';
import { requiresMembership, requiresRole, mayKeepBooks } from '../../authority';
import { waitingProposal } from '../../framework/approval';
import { getOrThrow } from '../../framework/get-or-throw';
import { withEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { amountSchema, memberIdSchema, objectionSchema } from '../../framework/schemas';
import { areValidAmounts } from '../../parts/amounts';
import { notInOwnMatter } from '../../parts/another-person';
import { costStands, isProposedByAnother, costIdField } from '../../parts/cost';
import { supplierDebt, creditorFields, supplierIsKnown, withCreditor } from '../../parts/creditor';
import { evidenceSchema } from '../../parts/evidence';
import { memberCampaignCommand, campaignCommand, type CampaignRule } from './budget';
import { campaignCostFields } from './events';
import { refusal } from './refusals';
import { spentOn, type Campaign } from './state';

/** The id of the cost that this command records. */
export const newCampaignCostId = newIdOf('cost');

const namesBudgetLine: CampaignRule<{ readonly line: string; readonly amount: Money }> = ({ lines }, { data }) => {
  if (!lines.some(({ name }) => name === data.line)) return noSuch('budget line', 'line');
  return data.amount.minor > 0 ? undefined : refusal('AMOUNT_NOT_POSITIVE');
};

export const RecordCampaignCost = campaignCommand({
  type: 'RecordCampaignCost',
  description:
    'A treasurer or coordinator records a cost of a campaign. If it exceeds its approved line, it counts once another person has approved it. It takes two people beyond the approved budget.',
  fields: { ...campaignCostFields, ...creditorFields, evidence: described(evidenceSchema, 'The invoice or receipt.') },
  lookups: withCreditor,
  allowed: [...mayKeepBooks, supplierIsKnown],
  rules: [namesBudgetLine, areValidAmounts('amount')],
  decide: (command, campaign, known) => {
    const { id, data } = command;
    const { amount } = campaign.lines.find(({ name }) => name === data.line)!;
    const exceedsBudgetLine = spentOn(campaign, data.line) + data.amount.minor > amount.minor;
    const waits = exceedsBudgetLine && { awaitsApproval: true as const };
    return accept({
      type: 'CampaignCostRecorded',
      data: { ...data, ...supplierDebt(command, known), ...waits, costId: newCampaignCostId(id) },
    });
  },
});

const withCost = <Data extends { readonly costId: string }>(data: Data, { costs }: Campaign) => ({
  ...data,
  ...omit(getOrThrow(costs, data.costId), ['by', 'awaitsApproval', 'voided']),
});

export const ApproveCampaignCost = campaignCommand({
  type: 'ApproveCampaignCost',
  description: 'Another person approves a cost that exceeds its line. From then on it counts.',
  isStep: true,
  fields: costIdField,
  allowed: mayKeepBooks,
  rules: [isProposedByAnother],
  decide: ({ data }, campaign) => accept({ type: 'CampaignCostApproved', data: withCost(data, campaign) }),
});

export const VoidCampaignCost = campaignCommand({
  type: 'VoidCampaignCost',
  description:
    'A treasurer or coordinator voids a wrong cost. What was paid for it pays the cost that is recorded in its place, or the supplier owes it back. One person is enough: no money leaves, and the paper stays on record.',
  fields: { ...costIdField, reason: objectionSchema },
  allowed: mayKeepBooks,
  rules: [costStands],
  decide: ({ data }, campaign) => accept({ type: 'CampaignCostVoided', data: withCost(data, campaign) }),
});

export const ReportCampaignSales = memberCampaignCommand({
  type: 'ReportCampaignSales',
  description:
    'A member reports what it sold because of the campaign, by the campaign’s rule. This replaces its earlier report. A verifier is asked to check it, and it is shown apart from savings. One person is enough: it is the member’s own affair.',
  fields: { amount: described(amountSchema, 'The total so far. Zero withdraws the report.') },
  mandate: 'COMMIT',
  allowed: [requiresMembership],
  rules: [areValidAmounts('amount')],
  decide: ({ data }, { sales, currency }) => {
    const { amount } = sales.get(data.enterpriseId) ?? { amount: money(0, currency) };
    const replaces = amount.minor > 0 && { replaces: amount };
    return amount.minor === data.amount.minor
      ? accept()
      : accept({ type: 'CampaignSalesReported', data: { ...data, ...replaces } });
  },
});

const isReported: CampaignRule<{ readonly enterpriseId: EnterpriseId; readonly amount: Money }> = (
  { sales },
  { data },
) => {
  const reported = sales.get(data.enterpriseId);
  if (reported?.amount.minor !== data.amount.minor) return noSuch('report', 'enterpriseId');
  return reported.verifiedIn ? refusal('ALREADY_DECIDED', { status: 'verified', field: 'enterpriseId' }) : undefined;
};

export const VerifyCampaignSales = campaignCommand({
  type: 'VerifyCampaignSales',
  description:
    'A verifier who does not act for the member confirms its report, by its orders or invoices. It takes two people.',
  isStep: true,
  fields: {
    enterpriseId: memberIdSchema,
    amount: described(amountSchema, 'The reported amount.'),
  },
  lookups: withEnterprise,
  allowed: [requiresRole('VERIFIER')],
  rules: [notInOwnMatter, isReported],
  decide: recordAs('CampaignSalesVerified'),
});

export const RejectCampaignSales = campaignCommand({
  type: 'RejectCampaignSales',
  description: 'Another person rejects a report of sales that is not verified yet, or its proposer withdraws it.',
  fields: { enterpriseId: memberIdSchema, amount: described(amountSchema, 'The reported amount.') },
  lookups: withEnterprise,
  allowed: [requiresRole('VERIFIER')],
  ...waitingProposal(
    ({ sales }: Campaign, { enterpriseId }: { readonly enterpriseId: EnterpriseId }) => {
      const report = sales.get(enterpriseId);
      return report?.verifiedIn ? undefined : report?.reportedBy;
    },
    [notInOwnMatter, isReported],
  ),
  decide: recordAs('CampaignSalesRejected'),
});
