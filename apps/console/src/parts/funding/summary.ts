// The funding in the summary of a campaign, an asset or a consortium.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import type { Visit } from '../../visit';
import { defineSummaryList, moneyFields, type SummaryFigure, type SummaryList } from '../joint-actions/summary';
import { isCountedPledge } from './query';
import { raisedBy } from './raised';

export const fundingSummaryFields = graphql(
  `
    fragment FundingSummary on Funding {
      outcome
      target {
        ...MoneyFields
      }
      pledged {
        amount
      }
      granted {
        ...MoneyFields
      }
      pledges {
        id
        status
        enterprise {
          name
        }
        amount {
          ...MoneyFields
        }
        called {
          ...MoneyFields
        }
        borne {
          ...MoneyFields
        }
      }
      grants {
        id
        grantor
        amount {
          ...MoneyFields
        }
        borne {
          ...MoneyFields
        }
      }
    }
  `,
  [moneyFields],
);

type Funding = ResultOf<typeof fundingSummaryFields>;

export function fundingFigures({ t }: Visit, fundings: readonly Funding[]): SummaryFigure[] {
  const funding = fundings.at(-1);
  if (!funding) return [];
  return [
    [t('funding.target'), funding.target],
    [t('funding.raised'), raisedBy(funding)],
  ];
}

/**
 * Lists a funding's grants and pledges as rows. `amount` is what the contributor promised. `share` is known once the
 * funding is closed: it is first what the contributor must pay (`called`), and later what was spent of it (`borne`).
 */
const listContributors = ({ grants, pledges, outcome }: Funding) => [
  ...grants.map(({ id, grantor, amount, borne }) => ({
    id,
    name: grantor,
    amount,
    share: borne ?? (outcome && amount),
  })),
  ...pledges.filter(isCountedPledge).map(({ id, enterprise, amount, called, borne }) => ({
    id,
    name: enterprise?.name,
    amount,
    share: called && (borne ?? called),
  })),
];

export function contributorList({ t, format }: Visit, fundings: readonly Funding[]): SummaryList {
  const countedFundings = fundings.filter(({ outcome }) => outcome !== 'FAILED' && outcome !== 'CANCELLED');
  return defineSummaryList(t('funding.contributors'), countedFundings.flatMap(listContributors), {
    name: { label: t('funding.contributor'), value: format.name },
    pledged: { label: t('funding.statuses.PLEDGED'), value: 'amount', total: true, place: 'key' },
    share: { label: t('funding.share'), value: 'share', total: true },
  });
}
