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

const ofBatches = graphql(`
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

/** The disputes about dues and opening items. They belong to no joint action, so they have a query of their own. */
async function loadBatchDisputes({ t, query }: MemberVisit): Promise<Listed[]> {
  const { batchDisputes } = await query(ofBatches);
  return (batchDisputes ?? []).map(({ subject, ...one }) => ({
    ...one,
    title: (subject?.__typename === 'AccountItem' && subject.purpose) || t('money.entryKinds.OPENING'),
  }));
}

type Action = ResultRow<typeof document, 'jointActions'>;
type Listed = Action['disputes'][number] & Pick<Action, 'title'>;

/** All disputes that the viewer may see, the latest first. */
export async function disputes(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const actions = await loadAll(async (after) => (await visit.query(document, { after })).jointActions);
  const all = actions
    .flatMap((action): Listed[] => action.disputes.map((dispute) => ({ ...dispute, title: action.title })))
    .concat(await loadBatchDisputes(visit))
    .sort((a, b) => (a.openedAt < b.openedAt ? 1 : -1));
  const title = t('dispute.list.title');

  return withHeader(
    { back: seesMoney(visit) ? [linkTo('money'), t('navigation.to.money')] : undefined, title },
    <Table
      name={title}
      rows={all}
      hasSearch={all.length > 8}
      download="disputes"
      columns={{
        action: {
          label: t('change.field.action'),
          value: 'title',
          href: (one) => linkTo('disputes', one.id),
        },
        member: { label: t('change.field.enterpriseId'), value: (one) => one.enterprise?.name },
        opened: { label: t('change.field.incurredAt'), day: 'openedAt' },
        reason: { label: t('change.field.reason'), value: (one) => t(`dispute.reasons.${one.reason}`) },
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
