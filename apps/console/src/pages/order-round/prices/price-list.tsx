// The page of one imported price list. It shows how the list differs from the approved one, and lists its articles. A
// "price alone" is the shop price that a member would pay without the round.
import { graphql } from '../../../api/graphql';
import { Card, LinkButton, loadPage, MenuLink, Table } from '../../../components';
import type { Page } from '../../../page';
import type { MemberVisit } from '../../../visit';
import { articleFields } from '../fields.query';
import { actsAsCoordinator } from '../list';
import { joinWithDots } from '../../../texts/join';
import { describeLimit, getListPrice } from '../words';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { loadAllAgreements } from './agreement.query';
import { loadChanges, changesTable, ChangeSummary, describeTiers } from './changes';
import { editedRowsTable } from './edited-rows';
import { linkToShopPrice, shopPricePage } from './shop-price';
import { proposePage } from './terms';
import { withHeader } from '../../../parts/page-content';

const document = graphql(`
  query PriceList($id: ID!) {
    priceList(id: $id) {
      id
      importedAt
      articleCount
      hasPricesAlone
      file {
        path
      }
      supplier {
        id
        name
      }
    }
  }
`);

const articlesDocument = graphql(
  `
    query ListedArticles($id: ID!, $first: Int!, $after: String, $search: String) {
      priceList(id: $id) {
        articles(first: $first, after: $after, search: $search) {
          totalCount
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            ...ArticleFields
          }
        }
      }
    }
  `,
  [articleFields],
);

interface ArticleLinks {
  /** Returns the address to which the name of the article with this code leads. */
  readonly linkFor?: (code: string) => string;
  readonly correctsShopPrices?: boolean;
}

/** Loads one page of a list's articles, and returns it as a table. */
export async function articlesTable(
  visit: MemberVisit,
  id: string,
  { linkFor, correctsShopPrices = false }: ArticleLinks = {},
) {
  const { t, format, query } = visit;
  const rows = await loadPage(
    visit,
    async (page) => (await query(articlesDocument, { id, ...page })).priceList?.articles,
    'articles',
  );
  return (
    <Table
      id="articles"
      title={t('round.articles')}
      note={t('round.withoutTax')}
      rows={rows}
      hasSearch
      download="priceList"
      fileCells={{ limit: ({ limit }) => limit && Number(limit) }}
      columns={{
        name: {
          label: t('round.article'),
          value: 'name',
          href: (article) => linkFor?.(article.code),
          note: (article) => joinWithDots(article.section, describeLimit(visit, article)),
        },
        code: { label: t('round.code'), value: 'code', place: 'brief' },
        unit: { label: t('round.unit'), value: 'unit', place: 'brief' },
        case: { label: t('round.case'), value: (article) => Number(article.caseSize), place: 'brief' },
        tax: { label: t('round.sum.tax'), value: (article) => format.percent(article.taxRate), place: 'brief' },
        alone: {
          label: t('round.shopPrice'),
          value: (article) => article.priceAlone && padToCurrencyDigits(article.priceAlone),
          place: 'brief',
        },
        price: {
          label: t('common.price'),
          value: getListPrice,
          note: (article) =>
            joinWithDots(
              describeTiers(visit, article),
              article.deposit &&
                t('round.import.deposit', { amount: format.exact(padToCurrencyDigits(article.deposit)) }),
            ),
          place: 'key',
        },
      }}
      menu={
        correctsShopPrices &&
        (({ code, priceAlone }) =>
          priceAlone && (
            <MenuLink href={linkToShopPrice(visit, id, code)} label={t('purchase.correct.baseline.title')} />
          ))
      }
    />
  );
}

export const priceListPage: Page = async (visit, id = '', part) => {
  const { t, format, linkTo } = visit;
  const { priceList } = await visit.query(document, { id });
  if (!priceList?.supplier) return undefined;
  const { supplier, articleCount, importedAt, file, hasPricesAlone } = priceList;
  const agreement = (await loadAllAgreements(visit)).find((candidate) => candidate.supplier?.id === supplier.id);
  if (part === 'propose')
    return proposePage(visit, { id, hasFile: file !== null, hasPricesAlone }, supplier, agreement);
  const isAgreed = agreement?.versions.some((version) => version.priceList?.id === id) === true;
  const correctsShopPrices = isAgreed && hasPricesAlone && actsAsCoordinator(visit);
  if (part === 'shop-price' && correctsShopPrices) return shopPricePage(visit, agreement, id);
  if (part) return undefined;
  const changes = await loadChanges(visit, id);
  const actions = (
    <>
      {file?.path && <LinkButton href={file.path}>{t('round.import.original')}</LinkButton>}
      {agreement && <LinkButton href={linkTo('rounds', agreement.id)}>{t('round.agreement.title')}</LinkButton>}
      {actsAsCoordinator(visit) && (
        <LinkButton href={linkTo('rounds', id, 'propose')} look={isAgreed ? 'plain' : 'primary'}>
          {t('round.propose.title')}
        </LinkButton>
      )}
    </>
  );
  const note = joinWithDots(
    t('round.articleCount', { count: articleCount }),
    `${t('round.prices.imported')} ${format.shortDayAndTime(importedAt)}`,
  );
  return withHeader(
    {
      title: t('round.prices.of', { supplier: format.name(supplier) }),
      note,
      back: [linkTo('rounds', 'prices'), t('round.prices.title')],
      actions,
    },
    <>
      {changes && (
        <Card>
          <ChangeSummary of={changes} />
        </Card>
      )}
      {await editedRowsTable(visit, id)}
      {changes && (await changesTable(visit, id))}
      {await articlesTable(visit, id, { correctsShopPrices })}
    </>,
  );
};
