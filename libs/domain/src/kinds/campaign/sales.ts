// A member reports what it sold because of a campaign. A verifier then confirms or rejects the report.
import { accept, ifSet, money, described, recordAs, type EnterpriseId, type Money } from '@jointly/kernel';
import { requiresMembership, requiresRole } from '../../authority';
import { waitingProposal } from '../../framework/approval';
import { withEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { amountSchema, memberIdSchema } from '../../framework/schemas';
import { areValidAmounts } from '../../joint-action/amounts';
import { notInOwnMatter } from '../../joint-action/another-person';
import { memberCampaignCommand, campaignCommand, type CampaignRule } from './budget';
import { refusal } from './refusals';
import type { Campaign } from './state';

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

/** The command must name the amount that the member has reported, and that report must not be verified yet. */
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
  description:
    'Another person rejects a report of sales that is not verified yet, or its proposer withdraws it. A verified report that it was to correct counts again.',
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
  decide: ({ data }, { sales }) => {
    const restores = sales.get(data.enterpriseId)?.corrects?.amount;
    return accept({ type: 'CampaignSalesRejected', data: { ...data, ...ifSet({ restores }) } });
  },
});
