import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { writeValue } from '../../components/table/columns';
import { contributorList, fundingFigures, fundingSummaryFields } from '../../parts/funding/summary';
import { defineSummaryList, moneyFields, quantityFields, type LoadSummary } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';
import { actionSavingFields } from '../../parts/results/action-savings';
import type { Visit } from '../../visit';
import { getCostStatus } from './costs';
import { loadStatement, listStatementFigures } from './finances';
import { getPhase } from './header';
import { invoiceTotal } from './purchase';

const document = graphql(
  `
    query AssetSummary($id: ID!) {
      sharedAsset(id: $id) {
        phase
        acquisition {
          granted {
            ...MoneyFields
          }
          price {
            ...MoneyFields
          }
        }
        fundings {
          ...FundingSummary
        }
        shares {
          id
          shares
          enterprise {
            name
          }
        }
        bookings(last: 50) {
          nodes {
            id
            start
            enterprise {
              name
            }
            bill {
              quantity {
                ...QuantityFields
              }
              amount {
                ...MoneyFields
              }
            }
          }
        }
        costs(first: 50) {
          nodes {
            id
            category
            incurredAt
            awaitsApproval
            voidedAt
            supplier {
              name
            }
            amount {
              ...MoneyFields
            }
          }
        }
        results {
          ...ActionSavingFields
        }
      }
    }
  `,
  [moneyFields, quantityFields, fundingSummaryFields, actionSavingFields],
);

type Asset = NonNullable<ResultOf<typeof document>['sharedAsset']>;

function listUses(visit: Visit, { bookings }: Asset) {
  const { t } = visit;
  return defineSummaryList(t('audit.replay.latestBookings'), bookings.nodes.toReversed(), {
    member: nameColumn(visit),
    day: { label: t('common.date'), day: 'start', place: 'brief' },
    quantity: { label: t('common.quantity'), value: ({ bill }) => bill?.quantity, place: 'brief' },
    bill: { label: t('funding.cost'), value: ({ bill }) => bill?.amount, place: 'key' },
  });
}

const listCosts = ({ t }: Visit, { costs }: Asset) =>
  defineSummaryList(t('audit.replay.latestCosts'), costs?.nodes, {
    category: {
      label: t('funding.cost'),
      value: ({ category }) => t(`equipment.costs.${category}`),
      note: ({ supplier }) => supplier?.name,
    },
    day: { label: t('common.date'), day: 'incurredAt', place: 'brief' },
    status: {
      label: t('funding.status'),
      value: (cost) => t(`campaign.costStatuses.${getCostStatus(cost)}`),
      place: 'brief',
    },
    amount: { label: t('common.amount'), value: 'amount', place: 'key' },
  });

/**
 * Loads the summary of a shared asset: its phase, its main figures, and lists of its latest uses, costs, contributors
 * and shares. The yearly figures cover the twelve months up to `asOf`.
 */
export const assetSummary: LoadSummary = async (visit, id, asOf) => {
  const { t, format } = visit;
  const { sharedAsset: asset } = await visit.query(document, { id });
  if (!asset) return undefined;
  const { acquisition, fundings } = asset;
  const statement = acquisition && (await loadStatement(visit, { id }, asOf));
  const yearFigures = statement ? listStatementFigures(visit, statement) : [];
  return {
    stage: t(`equipment.phases.${getPhase(asset)}`),
    saving: { label: t('saving.membersSaved'), of: unlessWithheld(() => asset.results) },
    figures: [
      ...fundingFigures(visit, fundings),
      [t('equipment.stages.purchase'), acquisition && invoiceTotal(acquisition)],
      ...yearFigures.map(
        ({ label, value, unit }) => [label, unit ? `${writeValue(value, format)} ${unit}` : value] as const,
      ),
    ],
    lists: [
      listUses(visit, asset),
      listCosts(visit, asset),
      contributorList(visit, fundings),
      defineSummaryList(t('common.shares'), asset.shares, {
        holder: nameColumn(visit),
        shares: { label: t('common.shares'), value: 'shares', total: true, place: 'key' },
      }),
    ],
  };
};
