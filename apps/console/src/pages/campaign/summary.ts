import { graphql } from '../../api/graphql';
import { contributorList, fundingFigures, fundingSummaryFields } from '../../parts/funding/summary';
import { defineSummaryList, moneyFields, stageName, type LoadSummary } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';
import { actionSavingFields } from '../../parts/results/action-savings';
import { findShownStage } from '../../parts/joint-actions/shown-stage';
import { listBudgetFigures, calculateSpent } from './budget';
import { campaignProgress } from './stage';

const document = graphql(
  `
    query CampaignSummary($id: ID!) {
      campaign(id: $id) {
        phase
        isCancelled
        currency
        budget {
          lines {
            name
            amount {
              ...MoneyFields
            }
            alone {
              ...MoneyFields
            }
          }
        }
        costs {
          id
          line
          status
          supplier {
            name
          }
          amount {
            ...MoneyFields
          }
        }
        sales {
          id
          isVerified
          enterprise {
            name
          }
          amount {
            ...MoneyFields
          }
        }
        fundings {
          ...FundingSummary
        }
        results {
          ...ActionSavingFields
        }
      }
    }
  `,
  [moneyFields, fundingSummaryFields, actionSavingFields],
);

/** Loads a campaign's stage, figures and lists, for the page that shows a joint action as it was at a past moment. */
export const campaignSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const { campaign } = await visit.query(document, { id });
  if (!campaign) return undefined;
  const amount = { label: t('common.amount'), value: 'amount', place: 'key' } as const;
  return {
    stage: stageName(visit, campaignProgress(findShownStage(campaign, campaign.phase), visit)),
    saving: { label: t('campaign.saved'), of: campaign.results, isTotal: true },
    figures: [...listBudgetFigures(visit, campaign), ...fundingFigures(visit, campaign.fundings)],
    lists: [
      defineSummaryList(t('campaign.budget'), campaign.budget?.lines, {
        name: { label: t('campaign.line'), value: 'name' },
        alone: { label: t('campaign.alone'), value: 'alone' },
        amount: { ...amount, label: t('campaign.budget'), total: true },
        spent: { label: t('campaign.spent'), value: ({ name }) => calculateSpent(campaign, name), total: true },
      }),
      contributorList(visit, campaign.fundings),
      defineSummaryList(t('campaign.costs'), campaign.costs, {
        line: { label: t('campaign.line'), value: 'line', note: ({ supplier }) => supplier?.name },
        status: { label: t('funding.status'), value: ({ status }) => t(`campaign.costStatuses.${status}`) },
        amount,
      }),
      defineSummaryList(t('campaign.sales'), campaign.sales, {
        member: nameColumn(visit),
        status: {
          label: t('funding.status'),
          value: ({ isVerified }) => t(isVerified ? 'campaign.verified' : 'campaign.notVerified'),
        },
        amount: { ...amount, total: true },
      }),
    ],
  };
};
