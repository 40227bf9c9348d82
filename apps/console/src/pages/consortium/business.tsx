// A consortium's business: the joint actions that are recorded in its own book and not in the association's, and the
// links with which its officers start one.
import { graphql } from '../../api/graphql';
import { Badge, EmptyState, Menu, Task, TaskCard } from '../../components';
import { mayStartIn, starts } from '../../parts/joint-actions/books';
import { folders } from '../../parts/joint-actions/folders';
import { findStageOfBadge, stageFields } from '../../parts/joint-actions/shown-stage';
import type { MemberVisit } from '../../visit';

/** The page shows 50 joint actions. The query asks for 51, because the consortium itself is listed in its book too. */
const document = graphql(
  `
    query BusinessOfConsortium($id: ID!) {
      consortium(id: $id) {
        phase
        viewerRoles
      }
      jointActions(book: $id, first: 51) {
        pageInfo {
          hasNextPage
        }
        nodes {
          __typename
          id
          title
          ...StageFields
        }
      }
    }
  `,
  [stageFields],
);

/** Renders this section of a consortium's page. Returns null if there is nothing to list and nothing to start. */
export async function loadBusinessSection(visit: MemberVisit, consortiumId: string, mostRows = Infinity) {
  const { t, linkTo, linkAs } = visit;
  const { consortium, jointActions } = await visit.query(document, { id: consortiumId });
  const ownActions = jointActions?.nodes.filter(({ id }) => id !== consortiumId) ?? [];
  const actions = ownActions.map((action) => ({ ...action, stage: findStageOfBadge(action) }));
  // The first argument of `linkAs` is the enterprise to act for. Officers start a joint action for none.
  const noFirm = undefined;
  const startMenu = consortium && mayStartIn(consortium) && (
    <Menu label={t('book.start')}>
      {Object.entries(starts).map(([kind, { page, text }]) => (
        <a href={linkAs(noFirm, kind, consortiumId, page)}>{t(text)}</a>
      ))}
    </Menu>
  );
  if (!startMenu && actions.length === 0) return null;
  const hasMore = actions.length > mostRows;
  return (
    <TaskCard
      title={t('book.business')}
      note={!hasMore && jointActions?.pageInfo.hasNextPage && t('book.onlyNewest')}
      action={startMenu}
      footer={hasMore && <a href={linkTo('consortia', consortiumId, 'activity')}>{t('book.allBusiness')}</a>}
      empty={<EmptyState icon="building" title={t('book.noBusiness')} />}
    >
      {actions.slice(0, mostRows).map(({ __typename: kind, id, title, stage }) => (
        <Task title={title} href={linkTo(folders[kind], id)} note={t(`navigation.to.${folders[kind]}`)}>
          <Badge>{t.optional(`home.stages.${stage}`) ?? t(`purchase.ended.${stage as 'CLOSED'}`)}</Badge>
        </Task>
      ))}
    </TaskCard>
  );
}
