import type { ResultOf } from 'gql.tada';
import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { joinWithCommas } from '../../texts/join-with-commas';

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
          }
        }
      }
    }
  }
`);

type Action = NonNullable<ResultOf<typeof document>['jointActions']>['nodes'][number];
type Listed = Action['disputes'][number] & Pick<Action, 'title'>;

/** All disputes that the viewer may see, the latest first. */
export async function disputes(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const actions = await allOf(async (after) => (await visit.query(document, { after })).jointActions);
  const all = actions
    .flatMap((action): Listed[] => action.disputes.map((one) => ({ ...one, title: action.title })))
    .sort((a, b) => (a.openedAt < b.openedAt ? 1 : -1));
  return {
    title: t('dispute.list.title'),
    body: (
      <>
        <PageHeader
          back={[linkTo('money'), t('frame.tabs.money')]}
          title={all.length > 0 ? t('dispute.list.title') : t('dispute.list.empty')}
        />
        <ul class="rows large">
          {all.map(({ id, title, status, openedAt, enterprise }) => (
            <li>
              <span>
                <a href={linkTo('disputes', id)}>{title}</a>
                <small>{joinWithCommas(enterprise?.name, format.day(openedAt))}</small>
              </span>
              <span>{t(`dispute.list.statuses.${status}`)}</span>
            </li>
          ))}
        </ul>
      </>
    ),
    table: {
      name: t('dispute.list.title'),
      head: [
        t('print.columns.day'),
        t('purchase.fields.member'),
        t('print.columns.action'),
        t('common.reason'),
        t('print.columns.amount'),
        t('dispute.list.statusColumn'),
      ],
      rows: all.map(({ openedAt, enterprise, title, reason, amount, status }) => [
        format.field(openedAt),
        enterprise?.name,
        title,
        t(`dispute.reasons.${reason}`),
        amount && Number(amount.amount),
        t(`dispute.list.statuses.${status}`),
      ]),
    },
  };
}
