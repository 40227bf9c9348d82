// `/actions` lists what runs now, and leads to the kinds that the group uses. Old links of the form
// `/actions/<id>/<command>` are redirected to the page that has the command's form.
import { graphql } from '../../api/graphql';
import type { Page } from '../../page';
import { folders } from '../../parts/joint-actions/folders';
import { movedForms } from './moved';
import { MenuLink, Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { loadRunningNow } from '../../parts/joint-actions/running';
import { withHeader } from '../../parts/page-content';
import { isClosed, isCoordinator, type MemberVisit } from '../../visit';

const document = graphql(`
  query KindOfAction($id: ID!) {
    node(id: $id) {
      __typename
    }
  }
`);

const hasFolder = (type: string): type is keyof typeof folders => Object.hasOwn(folders, type);

const mostListed = 50;

const openingPages = { purchases: 'new', rounds: 'import', sales: 'new', campaigns: 'new', equipment: 'new' };

async function listActions(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, sections = [] } = visit;
  const kinds = sections.filter(({ page, group, isUnused }) => group === 'actions' && page !== 'actions' && !isUnused);
  // A new association is offered every start. Later, the kinds that it does not use begin under "More".
  const allStarts = Object.entries(openingPages);
  const usedStarts = allStarts.filter(([page]) => kinds.some((kind) => kind.page === page));
  const starts = usedStarts.length > 0 ? usedStarts : allStarts;
  return withHeader(
    { title: t('navigation.to.actions'), isNarrow: true },
    <>
      {isCoordinator(visit) &&
        !isClosed(visit) &&
        starts.map(([page, form]) => (
          <MenuLink href={linkTo(page, form)} label={t(`actions.start.${page as keyof typeof openingPages}`)} />
        ))}
      {(await loadRunningNow(visit, mostListed)).card}
      <TaskCard title={t('home.byKind')} empty={false}>
        {kinds.map(({ page, icon }) => (
          <Task title={t(`navigation.to.${page}`)} href={linkTo(page)} icon={icon} />
        ))}
        {visit.who.association?.rules?.membersMayStart && (
          <Task title={t('suggestion.title')} href={linkTo('suggestions')} icon="people" />
        )}
      </TaskCard>
    </>,
  );
}

export const actions: Page = async (visit, id, command = '') => {
  if (!id) return listActions(visit);
  const { node } = await visit.query(document, { id });
  const type = node?.__typename;
  if (!type || !hasFolder(type)) return undefined;
  const subpage = Object.hasOwn(movedForms, command) ? movedForms[command] : undefined;
  const movedTo = subpage ? visit.linkTo(folders[type], id, subpage) : visit.linkTo(folders[type], id);
  return { title: '', body: null, movedTo };
};
