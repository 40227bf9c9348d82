// The page that lists the supply agreements, and all price lists that were imported.
import { graphql } from '../../../api/graphql';
import { loadAll } from '../../../api/all';
import { Badge, EmptyState, LinkButton, Table, type Column } from '../../../components';
import type { Page } from '../../../page';
import { idOfBook, type MemberVisit } from '../../../visit';
import { loadNextRounds, NextRounds } from '../../../parts/rounds/next-rounds';
import { actsAsCoordinator, RoundsHeader } from '../list';
import { StatusBadge } from './agreement';
import { loadAllAgreements, findAgreementVersion, getVersionStatusKey } from './agreement.query';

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

/** Loads all price lists whose import is complete. */
export async function loadCompletePriceLists(visit: MemberVisit) {
  const lists = await loadAll(
    async (after) => (await visit.query(document, { book: idOfBook(visit), after })).priceLists,
  );
  return lists.filter(({ isComplete }) => isComplete);
}

export const pricesPage: Page = async (visit) => {
  const { t, format, linkTo } = visit;
  const [agreements, lists] = await Promise.all([loadAllAgreements(visit), loadCompletePriceLists(visit)]);
  const findVersion = (priceListId: string) =>
    agreements.flatMap(({ versions }) => versions).find(({ priceList }) => priceList?.id === priceListId);
  // Both tables begin with this column.
  const supplierColumn: Column<(typeof agreements | typeof lists)[number]> = {
    label: t('common.supplier'),
    value: (row) => format.name(row.supplier),
    href: (row) => linkTo('rounds', row.id),
  };
  // `visit.book` is set if the page is about a consortium. Only a consortium's next rounds are shown here, since the
  // association's next rounds are on the list of rounds.
  const showsNextRounds = Boolean(visit.book) && actsAsCoordinator(visit);
  const nextRounds = showsNextRounds ? (await loadNextRounds(visit)).next : [];
  const body = (
    <>
      <RoundsHeader stressesImport={nextRounds.length === 0} />
      <NextRounds all={nextRounds} />
      <Table
        id="agreements"
        title={t('round.agreement.list')}
        rows={agreements}
        empty={false}
        columns={{
          supplier: { ...supplierColumn, note: (agreement) => agreement.code },
          status: {
            label: t('common.status'),
            cell: (agreement) => <StatusBadge agreement={agreement} />,
            place: 'key',
          },
          ceiling: {
            label: t('round.terms.ceiling'),
            value: (agreement) => findAgreementVersion(agreement, 'CURRENT')?.terms.ceiling,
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
          supplier: supplierColumn,
          status: {
            label: t('common.status'),
            cell: (list) => <Badge>{t(getVersionStatusKey(findVersion(list.id)))}</Badge>,
            place: 'key',
          },
          importedAt: {
            label: t('round.prices.imported'),
            day: 'importedAt',
            cell: (list) => format.shortDayAndTime(list.importedAt),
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
