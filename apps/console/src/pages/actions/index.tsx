// The page `/actions` lists the joint actions that are under way, and links to each kind that the association uses,
// such as purchases. Old links of the form `/actions/<id>/<command>` are redirected to the page with that command's
// form.
import { graphql } from '../../api/graphql';
import type { Page } from '../../page';
import { folders } from '../../parts/joint-actions/folders';
import { movedForms } from './moved';
import { Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { loadRunningNow } from '../../parts/joint-actions/running';
import { withHeader } from '../../parts/page-content';
import { isClosed, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';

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

const isOpenedHere = (page: string): page is keyof typeof openingPages => Object.hasOwn(openingPages, page);

/**
 * The links that start a new joint action. If nothing is under way (`isIdle`), all kinds are offered. Otherwise only
 * those are that the association uses already, and the others are found under "More".
 */
function Starts({ isIdle }: { readonly isIdle: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo, sections = [] } = visit;
  if (!isCoordinator(visit) || isClosed(visit)) return null;
  const starts = sections.flatMap(({ page, icon, isUnused }) => {
    if (!isOpenedHere(page) || (isUnused && !isIdle)) return [];
    return <Task title={t(`actions.start.${page}`)} href={linkTo(page, openingPages[page])} icon={icon} />;
  });
  return (
    <TaskCard title={t('actions.begin')} empty={false}>
      {starts}
    </TaskCard>
  );
}

async function listActions(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, sections = [] } = visit;
  const kinds = sections.filter(({ page, group, isUnused }) => group === 'actions' && page !== 'actions' && !isUnused);
  const running = await loadRunningNow(visit, mostListed);
  return withHeader(
    { title: t('navigation.to.actions'), isNarrow: true },
    <>
      {running.card}
      <Starts isIdle={running.count === 0} />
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
