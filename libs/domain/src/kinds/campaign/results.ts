// Translates a campaign's events into facts for the members' results, which compare joint costs with acting alone. The
// fact `pooled` states what the campaign spent, how much of that is `compared` with a price alone, and which members
// (`users`) had the benefit, such as a stand. Who contributed, and how much, follows from the accounts.
import { campaignSales, ifSet, type Instant, type ResultFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import type { ResultTable } from '../../framework/fact-table';
import type { CampaignData, CampaignEvent } from './events';
import { standalone } from './facts';
import { totalSpent } from './savings';
import { comparedSpending, type CampaignState } from './state';

const kind = 'campaign';

export const campaignResults: ResultTable<CampaignState, CampaignEvent> = {
  CampaignEnded: (before, { data, occurredAt }, campaign) => {
    const { campaignId: id, spent, enterpriseIds, parts, tradedAt } = data;
    const action = { kind, id } as const;
    const { alone, compared, tax } = comparedSpending(campaign);
    // `parts` has the members' savings. It is empty if nothing can be compared.
    const baselines = parts.length > 0 ? [{ ...standalone, minor: alone }] : [];
    const isCancelled = data.reason !== undefined;
    const users = isCancelled ? [] : enterpriseIds;
    // All that a cancelled campaign spent is lost. Otherwise only what exceeds its recorded costs is, such as an
    // advance that was written off.
    const lost = isCancelled ? spent.minor : Math.max(0, spent.minor - totalSpent(campaign));
    const amounts = {
      spent: spent.minor,
      compared,
      lost,
      ...ifSet({ uncovered: data.uncovered?.minor }),
      ...(tax > 0 && !isCancelled && { tax }),
    };
    const pooled: ResultFact = { fact: 'pooled', action, ...amounts, baselines, users };
    // A campaign can be ended again to correct it. Its last day (`tradedAt`) is then stated only if it has changed.
    const { ended } = requireExisting(before);
    const keepsDay = ended && ended.tradedAt === tradedAt;
    return keepsDay ? [pooled] : [{ fact: 'happened', action, at: tradedAt ?? occurredAt }, pooled];
  },

  CampaignSalesReported: (_before, { data, occurredAt }) => [comparedSales(data, -data.amount.minor, occurredAt)],
  CampaignSalesRejected: (_before, { data, occurredAt }) => [
    comparedSales(data, data.restores ? -data.restores.minor : 0, occurredAt),
  ],
};

/** Sales count as a negative cost (`compared`) against a baseline of zero, so that they come out as a gain. */
function comparedSales(report: CampaignData<'CampaignSalesRejected'>, compared: number, at: Instant): ResultFact {
  const baselines = [{ basis: campaignSales, class: 'SOFT' as const, minor: 0 }];
  const action = { kind, id: report.campaignId, part: 'sales' } as const;
  return { fact: 'compared', action, enterprise: report.enterpriseId, bill: 0, compared, baselines, at };
}
