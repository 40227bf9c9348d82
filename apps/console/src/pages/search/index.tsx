// `/search`: what the search box found, group by group.
import { linkToNextPage } from '../../api/all';
import { Card, EmptyState, LinkButton, Row, Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import type { Page } from '../../page';
import { loadBooks } from '../../parts/joint-actions/books';
import { withHeader } from '../../parts/page-content';
import { isOnlyAuditor, useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { HitRow } from './hit';
import { findMatches } from './match';
import { listOffers } from './offered';
import { groupDocument, overviewDocument, type Group, type Hits } from './search.query';

const groups: readonly Group[] = [
  'MEMBERS',
  'SUPPLIERS',
  'JOINT_ACTIONS',
  'MEMBER_INVOICES',
  'SUPPLIER_INVOICES',
  'PAYMENTS',
  'OTHER_ITEMS',
];

/** The API refuses a search text with more characters than this. */
const maxTextLength = 100;

interface GroupProps {
  readonly group: Group;
  readonly hits: Hits;
  readonly hasLinkToAll?: boolean;
}

function GroupCard({ group, hits, hasLinkToAll }: GroupProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const count = hits.totalCount ?? hits.nodes.length;
  const linkToAll = hasLinkToAll && hits.pageInfo.hasNextPage && (
    <a href={withParameter(visit, 'group', group)}>{t('search.showAll', { count })}</a>
  );
  return (
    <TaskCard title={t(`search.groups.${group}`)} count={count} footer={linkToAll}>
      {hits.nodes.map((hit) => (
        <HitRow hit={hit} />
      ))}
    </TaskCard>
  );
}

function NoHits({ title }: { readonly title: string }) {
  const { t } = useMemberVisit();
  return (
    <Card isFlush>
      <EmptyState icon="search" title={title}>
        {t('search.help')}
      </EmptyState>
    </Card>
  );
}

/** More pages and steps would push the other hits off the screen. */
const mostDestinations = 8;

/** Returns the card with the pages and steps that the text names, if there are any. */
async function destinationsCard(visit: MemberVisit, text: string) {
  const books = isOnlyAuditor(visit) ? [] : await loadBooks(visit);
  const matches = findMatches(visit.t, text, listOffers(visit, books)).slice(0, mostDestinations);
  if (matches.length === 0) return undefined;
  return (
    <TaskCard title={visit.t('search.destinations')}>
      {matches.map(({ title, note, href }) => (
        <Task title={title} note={note} href={href} />
      ))}
    </TaskCard>
  );
}

async function overviewPage(visit: MemberVisit, text: string): Promise<PageContent> {
  const { t, query } = visit;
  const hitsByGroup = await query(overviewDocument, { text });
  const groupCards = groups.flatMap((group) => {
    const hits = hitsByGroup[group];
    return hits?.nodes.length ? [<GroupCard group={group} hits={hits} hasLinkToAll />] : [];
  });
  const cards = [await destinationsCard(visit, text), ...groupCards].filter(Boolean);
  const header = { title: t('search.resultsFor', { text }), isNarrow: true };
  return withHeader(header, cards.length > 0 ? cards : <NoHits title={t('search.nothing')} />);
}

async function groupPage(visit: MemberVisit, text: string, group: Group): Promise<PageContent> {
  const { t, address, query } = visit;
  const { search: hits } = await query(groupDocument, { text, group, after: address.searchParams.get('after') });
  // The link back to the overview keeps the search text, and the firm for which the viewer acts (`for`). It drops the
  // group and the page.
  const keptParameters = [...address.searchParams].filter(([name]) => name === 'text' || name === 'for');
  const overviewParameters = new URLSearchParams(keptParameters);
  const nextPageLink = hits && linkToNextPage(visit, hits);
  return withHeader(
    {
      title: t('search.resultsFor', { text }),
      back: [`?${overviewParameters}`, t('search.allResults')],
      isNarrow: true,
    },
    <>
      {hits?.nodes.length ? <GroupCard group={group} hits={hits} /> : <NoHits title={t('search.nothing')} />}
      {nextPageLink && (
        <Row>
          <LinkButton href={nextPageLink}>{t('search.next')}</LinkButton>
        </Row>
      )}
    </>,
  );
}

export const search: Page = (visit, rest) => {
  const { t, address } = visit;
  if (rest !== undefined) return undefined;
  const typedText = (address.searchParams.get('text') ?? '').trim();
  // The text is cut by code points, so that no character is split.
  const text = [...typedText].slice(0, maxTextLength).join('');
  if (!text) return withHeader({ title: t('search.label'), isNarrow: true }, <NoHits title={t('search.prompt')} />);
  const group = groups.find((name) => name === address.searchParams.get('group'));
  return group ? groupPage(visit, text, group) : overviewPage(visit, text);
};
