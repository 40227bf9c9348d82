// The page that compares what the same goods cost under several price lists. The quantities are those of an earlier
// round, or one unit of each article.
import { orThrow } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { Badge, Button, Card, CheckboxList, Field, Notice, Row, Table } from '../../../components';
import type { Page } from '../../../page';
import type { MemberVisit } from '../../../visit';
import { joinWithDots } from '../../../texts/join';
import { loadCompletePriceLists } from './list';
import { withHeader } from '../../../parts/page-content';

const roundsDocument = graphql(`
  query RoundsToCompare {
    orderRounds(first: 20, phases: [ORDERED, RECEIVED, BILLED]) {
      nodes {
        id
        reference
      }
    }
  }
`);

const document = graphql(`
  query ComparePriceLists($ids: [ID!]!, $roundId: ID) {
    comparePriceLists(priceListIds: $ids, roundId: $roundId) {
      articleCount
      missingArticles
      priceList {
        id
        importedAt
        supplier {
          name
        }
      }
      goods {
        amount
        currency
      }
      freight {
        amount
        currency
      }
      total {
        amount
        currency
      }
    }
  }
`);

/** The most price lists that can be compared at once. */
const mostLists = 5;

/** The form offers only this many of the newest lists. */
const mostOfferedLists = 30;

async function renderComparison(visit: MemberVisit, ids: string[], roundId: string | null) {
  const { t, format, linkTo } = visit;
  if (ids.length < 2 || ids.length > mostLists)
    return <Notice>{t('round.compare.choose', { most: mostLists })}</Notice>;
  const rows = (await visit.query(document, { ids, roundId })).comparePriceLists ?? [];
  const count = rows[0]?.articleCount ?? 0;
  if (count === 0) return <Notice tone="bad">{t('round.compare.nothingShared')}</Notice>;
  // A list without terms has no freight yet, so its total would look too good. The lowest total is therefore marked
  // only if every list has a freight.
  const hasEveryListFreight = rows.every(({ freight }) => freight);
  const lowestTotal = Math.min(...rows.map(({ total }) => Number(total.amount)));
  const describeMissing = (codes: readonly string[]) =>
    codes.length > 0 && t('round.compare.lacks', { count: codes.length, codes: format.list(codes.slice(0, 5)) });
  return (
    <Table
      name={t('round.compare.title')}
      title={t('round.compare.result', { count })}
      note={t('round.withoutTax')}
      rows={rows}
      sort="total"
      download="comparison"
      columns={{
        list: {
          label: t('common.supplier'),
          value: (row) => format.name(row.priceList?.supplier),
          href: (row) => linkTo('rounds', orThrow(row.priceList, 'the compared price list').id),
          note: (row) => {
            const { importedAt } = orThrow(row.priceList, 'the compared price list');
            return joinWithDots(format.shortDayAndTime(importedAt), describeMissing(row.missingArticles));
          },
        },
        goods: { label: t('round.sum.goods'), value: 'goods', place: 'brief' },
        freight: {
          label: t('round.sum.freight'),
          value: (row) => row.freight ?? t('round.compare.noTerms'),
          place: 'brief',
        },
        total: {
          label: t('round.sum.total'),
          value: 'total',
          note: (row) =>
            hasEveryListFreight &&
            Number(row.total.amount) === lowestTotal && <Badge tone="good">{t('round.compare.lowest')}</Badge>,
          place: 'key',
        },
      }}
    />
  );
}

export const comparisonPage: Page = async (visit) => {
  const { t, format, linkTo, address } = visit;
  const lists = (await loadCompletePriceLists(visit))
    .sort((a, b) => b.importedAt.localeCompare(a.importedAt))
    .slice(0, mostOfferedLists);
  const rounds = (await visit.query(roundsDocument)).orderRounds?.nodes ?? [];
  // Until the form is sent, the two newest lists are compared, by the quantities of the first round that is listed.
  const wasSubmitted = address.searchParams.has('round');
  const tickedIds = address.searchParams.getAll('list');
  const comparedLists = wasSubmitted ? lists.filter(({ id }) => tickedIds.includes(id)) : lists.slice(0, 2);
  const ids = comparedLists.map(({ id }) => id);
  const round = wasSubmitted ? rounds.find(({ id }) => id === address.searchParams.get('round')) : rounds[0];
  const roundId = round?.id ?? null;
  const quantities = {
    ...Object.fromEntries(rounds.map(({ id, reference }) => [id, reference])),
    '': t('round.compare.oneOfEach'),
  };
  return withHeader(
    { title: t('round.compare.title'), back: [linkTo('rounds', 'prices'), t('round.prices.title')] },
    <>
      {await renderComparison(visit, ids, roundId)}
      <Card>
        <form class="form">
          <CheckboxList
            name="list"
            label={t('round.prices.lists')}
            ticked={ids}
            options={lists.map(({ id, supplier, importedAt }) => ({
              id,
              name: joinWithDots(format.name(supplier), format.shortDayAndTime(importedAt)),
            }))}
          />
          <Field name="round" label={t('round.compare.quantities')} options={quantities} value={roundId ?? ''} />
          <Row>
            <Button look="primary">{t('common.compare')}</Button>
          </Row>
        </form>
      </Card>
    </>,
  );
};
