import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import { EmptyState, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { seesMoney, type MemberVisit } from '../../../visit';
import { withHeader } from '../../../parts/page-content';

const document = graphql(`
  query Disputes($after: String) {
    jointActions(first: 50, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        title
        disputes {
          id
          status
          reason
          openedAt
          enterprise {
            name
          }
          amount {
            amount
            currency
          }
        }
      }
    }
  }
`);

const batchDisputesDocument = graphql(`
  query BatchDisputes {
    batchDisputes {
      id
      status
      reason
      openedAt
      enterprise {
        name
      }
      amount {
        amount
        currency
      }
      subject {
        __typename
        ... on AccountItem {
          purpose
        }
      }
    }
  }
`);

/** Loads the disputes about dues and opening balances. They belong to no joint action, so they have their own query. */
async function loadBatchDisputes({ t, query }: MemberVisit): Promise<ListedDispute[]> {
  const { batchDisputes } = await query(batchDisputesDocument);
  return (batchDisputes ?? []).map(({ subject, ...dispute }) => ({
    ...dispute,
    title: (subject?.__typename === 'AccountItem' && subject.purpose) || t('money.entryKinds.OPENING'),
  }));
}

type Action = ResultRow<typeof document, 'jointActions'>;
type ListedDispute = Action['disputes'][number] & Pick<Action, 'title'>;

/** All disputes that the viewer may see, the latest first. */
export async function disputes(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const actions = await loadAll(async (after) => (await visit.query(document, { after })).jointActions);
  const rows = actions
    .flatMap((action): ListedDispute[] => action.disputes.map((dispute) => ({ ...dispute, title: action.title })))
    .concat(await loadBatchDisputes(visit))
    .sort((a, b) => (a.openedAt < b.openedAt ? 1 : -1));
  const title = t('dispute.list.title');

  return withHeader(
    { back: seesMoney(visit) ? [linkTo('money'), t('navigation.to.money')] : undefined, title },
    <Table
      name={title}
      rows={rows}
      hasSearch={rows.length > 8}
      download="disputes"
      columns={{
        action: {
          label: t('change.field.action'),
          value: 'title',
          href: (dispute) => linkTo('disputes', dispute.id),
        },
        member: { label: t('change.field.enterpriseId'), value: (dispute) => dispute.enterprise?.name },
        opened: { label: t('change.field.incurredAt'), day: 'openedAt' },
        reason: { label: t('change.field.reason'), value: (dispute) => t(`dispute.reasons.${dispute.reason}`) },
        amount: { label: t('change.field.amount'), value: 'amount' },
        status: {
          label: t('common.status'),
          value: ({ status }) => t(`dispute.list.statuses.${status}`),
          tone: ({ status }) => (status === 'OPENED' || status === 'MEDIATION' ? 'wait' : undefined),
          place: 'full',
        },
      }}
      empty={<EmptyState icon="check" title={t('dispute.list.empty')} />}
    />,
  );
}
