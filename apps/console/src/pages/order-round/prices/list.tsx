// The supply agreements, and all price lists that were imported.
import { graphql } from '../../../api/graphql';
import { loadAll } from '../../../api/all';
import { Badge, EmptyState, LinkButton, Table, type Column } from '../../../components';
import type { Page } from '../../../page';
import { idOfBook, type MemberVisit } from '../../../visit';
import { loadNextRounds, NextRounds } from '../../../parts/rounds/next-rounds';
import { isCoordinator, RoundsHeader } from '../list';
import { StatusBadge } from './agreement';
import { allAgreements, versionWith, statusText } from './agreement.query';

const document = graphql(`
  query PriceLists($book: ID, $after: String) {
    priceLists(book: $book, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        importedAt
        articleCount
        isComplete
        supplier {
          name
        }
      }
    }
  }
`);

export const allPriceLists = async (visit: MemberVisit) =>
  (await loadAll(async (after) => (await visit.query(document, { book: idOfBook(visit), after })).priceLists)).filter(
    (one) => one.isComplete,
  );

export const pricesPage: Page = async (visit) => {
  const { t, format, linkTo } = visit;
  const [agreements, lists] = await Promise.all([allAgreements(visit), allPriceLists(visit)]);
  const versionOf = (id: string) =>
    agreements.flatMap(({ versions }) => versions).find(({ priceList }) => priceList?.id === id);
  const supplier: Column<(typeof agreements | typeof lists)[number]> = {
    label: t('common.supplier'),
    value: (one) => format.name(one.supplier),
    href: (one) => linkTo('rounds', one.id),
  };
  // The association's next rounds stand on the list of rounds.
  const { next = [] } = visit.book && isCoordinator(visit) ? await loadNextRounds(visit) : {};
  const body = (
    <>
      <RoundsHeader isFirst />
      <NextRounds all={next} />
      <Table
        id="agreements"
        title={t('round.agreement.list')}
        rows={agreements}
        empty={false}
        columns={{
          supplier: { ...supplier, note: (one) => one.code },
          status: { label: t('common.status'), cell: (one) => <StatusBadge agreement={one} />, place: 'key' },
          ceiling: {
            label: t('round.terms.ceiling'),
            value: (one) => versionWith(one, 'CURRENT')?.terms.ceiling,
            place: 'brief',
          },
        }}
      />
      <Table
        title={t('round.prices.lists')}
        action={
          lists.length > 1 && <LinkButton href={linkTo('rounds', 'compare')}>{t('round.compare.title')}</LinkButton>
        }
        rows={lists}
        hasSearch={lists.length > 8}
        sort="-importedAt"
        columns={{
          supplier,
          status: {
            label: t('common.status'),
            cell: (one) => <Badge>{t(statusText(versionOf(one.id)))}</Badge>,
            place: 'key',
          },
          importedAt: {
            label: t('round.prices.imported'),
            day: 'importedAt',
            cell: (one) => format.shortDayAndTime(one.importedAt),
            place: 'brief',
          },
          articles: { label: t('round.articles'), value: 'articleCount', place: 'brief' },
        }}
        empty={
          <EmptyState icon="tag" title={t('round.prices.empty')}>
            {t('round.prices.about')}
          </EmptyState>
        }
      />
    </>
  );
  return { title: t('round.prices.title'), body };
};
