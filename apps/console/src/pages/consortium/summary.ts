import { graphql } from '../../api/graphql';
import { contributorList, fundingFigures, fundingSummaryFields } from '../../parts/funding/summary';
import { defineSummaryList, moneyFields, type LoadSummary } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';

const document = graphql(
  `
    query ConsortiumSummary($id: ID!) {
      consortium(id: $id) {
        phase
        shares
        registrationNumber
        capTable {
          id
          shares
          enterprise {
            name
          }
        }
        signatures {
          id
          shares
          enterprise {
            name
          }
        }
        guarantees {
          id
          part
          enterprise {
            name
          }
          supplier {
            name
          }
          debt {
            ...MoneyFields
          }
        }
        accounts {
          perShare {
            ...MoneyFields
          }
        }
        fundings {
          ...FundingSummary
        }
        meetings(first: 20) {
          nodes {
            id
            title
            startsAt
            isCancelled
          }
        }
      }
    }
  `,
  [moneyFields, fundingSummaryFields],
);

/**
 * Loads a consortium's stage, figures and lists, for the page that shows a joint action as it was at a past moment. The
 * `capTable` lists the shareholders with their numbers of shares.
 */
export const consortiumSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const { consortium } = await visit.query(document, { id });
  if (!consortium) return undefined;
  const { capTable, fundings } = consortium;
  const holdingColumns = {
    member: nameColumn(visit),
    shares: { label: t('common.shares'), value: 'shares', total: true, place: 'key' },
  } as const;
  return {
    stage: t(`consortium.phases.${consortium.phase}`),
    figures: [
      capTable.length > 0 && [t('common.shares'), consortium.shares],
      capTable.length > 0 && [t('consortium.shares.title'), capTable.length],
      [t('consortium.shares.value'), consortium.accounts?.perShare],
      [t('consortium.register.number'), consortium.registrationNumber],
      ...fundingFigures(visit, fundings),
    ],
    lists: [
      defineSummaryList(t('step.signStatutes.title'), consortium.signatures, holdingColumns),
      defineSummaryList(t('consortium.shares.title'), capTable, holdingColumns),
      contributorList(visit, fundings),
      defineSummaryList(t('consortium.guarantees.title'), consortium.guarantees, {
        member: { ...nameColumn(visit), note: ({ supplier }) => supplier?.name },
        part: { label: t('consortium.guarantees.part'), value: 'part' },
        debt: { label: t('field.debt'), value: 'debt', place: 'key' },
      }),
      defineSummaryList(t('meeting.title'), consortium.meetings.nodes, {
        title: { label: t('common.name'), value: 'title' },
        day: { label: t('common.date'), day: 'startsAt', place: 'key' },
        status: {
          label: t('common.status'),
          value: ({ isCancelled }) => (isCancelled ? t('meeting.cancelled') : null),
        },
      }),
    ],
  };
};
