// Shows how a supplier's price list differs from the approved list: as a summary, and as a table of the articles.
import { orThrow } from '@jointly/kernel';
import { graphql, type ResultField } from '../../../api/graphql';
import { BeforeAndAfter, loadPage, Table, type Column } from '../../../components';
import { useVisit, type MemberVisit, type Visit } from '../../../visit';
import { articleFields, type Article } from '../fields.query';
import { joinWithDots } from '../../../texts/join';
import { getListPrice, describePack } from '../words';
import { padToCurrencyDigits } from '../../../parts/money/amounts';

const summaryDocument = graphql(`
  query PriceChanges($id: ID!) {
    priceList(id: $id) {
      changes {
        added
        changed
        cheaper
        dearer
        removed
        priceList {
          id
        }
        round {
          reference
        }
        lastOrderBefore {
          total {
            amount
            currency
          }
        }
        lastOrderAfter {
          total {
            amount
            currency
          }
          missingArticles
        }
      }
    }
  }
`);
type Summary = ResultField<typeof summaryDocument, 'priceList'>['changes'];

const document = graphql(
  `
    query ChangedArticles($id: ID!, $first: Int!, $after: String, $kind: ArticleChangeKind) {
      priceList(id: $id) {
        changedArticles(first: $first, after: $after, kind: $kind) {
          totalCount
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            kind
            before {
              ...ArticleFields
            }
            after {
              ...ArticleFields
            }
          }
        }
      }
    }
  `,
  [articleFields],
);

/**
 * Loads the summary of a price list's changes. Returns undefined for a supplier's first list, which has nothing to be
 * compared with.
 */
export async function loadChanges({ query }: MemberVisit, id: string): Promise<Summary | undefined> {
  const changes = (await query(summaryDocument, { id })).priceList?.changes;
  return changes?.priceList ? changes : undefined;
}

/** Shows what the last order costs at the old and at the new prices, and how many articles changed. */
export function ChangeSummary({ of: changes }: { readonly of: Summary }) {
  const { t, format } = useVisit();
  const { round, lastOrderBefore: before, lastOrderAfter: after, dearer, cheaper, added, removed, changed } = changes;
  return (
    <>
      {round && before && after && (
        <BeforeAndAfter
          before={[t('round.changes.lastOrder', { reference: round.reference }), format.money(before.total)]}
          after={[t('round.changes.atNewPrices'), format.money(after.total)]}
        />
      )}
      <p>{t('round.changes.counts', { dearer, cheaper, added, removed, changed })}</p>
      {after && after.missingArticles.length > 0 && (
        <p>{t('round.changes.missing', { codes: format.list(after.missingArticles) })}</p>
      )}
    </>
  );
}

/** Describes the lower prices for larger quantities, each like "from 8: 90.00". */
export const describeTiers = ({ t, format }: Visit, { tiers }: Article): string =>
  joinWithDots(
    ...tiers
      .slice(1)
      .map(({ from, unitPrice }) =>
        t('round.tier', { from: format.number(from), price: format.exact(padToCurrencyDigits(unitPrice)) }),
      ),
  );

/**
 * Describes the details of an article that can differ between two lists, except the list price. The article's name is
 * included only if it differs from `newName`.
 */
function describeDetails(visit: Visit, article: Article | null, newName?: string): string | undefined {
  const { t, format } = visit;
  if (!article) return undefined;
  const shopPriceText =
    article.priceAlone && `${t('round.import.shopPrice')} ${format.exact(padToCurrencyDigits(article.priceAlone))}`;
  const { name, step, weight, depositTaxRate } = article;
  const isRenamed = newName !== undefined && newName !== name;
  return joinWithDots(
    isRenamed && name,
    describePack(visit, article),
    step !== '1' && t('round.import.step', { step: format.number(step) }),
    weight && `${t('round.oneArticle.weight')} ${format.number(weight)}`,
    depositTaxRate && `${t('round.oneArticle.depositTax')} ${format.percent(depositTaxRate)}`,
    `${t('round.sum.tax')} ${format.percent(article.taxRate)}`,
    describeTiers(visit, article),
    shopPriceText,
  );
}

const tones = { DEARER: 'bad', CHEAPER: 'good', ADDED: undefined, REMOVED: undefined, CHANGED: 'wait' } as const;
const kinds = Object.keys(tones) as (keyof typeof tones)[];

export async function changesTable(visit: MemberVisit, id: string) {
  const { t, query } = visit;
  const rows = await loadPage(
    visit,
    async ({ first, after }, { show }) => {
      const shownKind = kinds.find((kind) => kind === show) ?? null;
      const { priceList } = await query(document, { id, first, after, kind: shownKind });
      return priceList?.changedArticles;
    },
    'changes',
  );
  const priceColumn = (name: 'before' | 'after'): Column<(typeof rows.nodes)[number]> => ({
    label: t(name === 'before' ? 'round.changes.before' : 'round.changes.after'),
    value: (change) => change[name] && getListPrice(change[name]),
    note: (change) => describeDetails(visit, change[name], change.after?.name),
  });
  const filters = t.labels('round.change', kinds);
  return (
    <Table
      id="changes"
      title={t('round.changes.title')}
      rows={rows}
      filters={{ all: t('round.changes.all'), ...filters }}
      download="priceChanges"
      columns={{
        article: {
          label: t('round.article'),
          value: (change) => orThrow(change.after ?? change.before, 'the changed article').name,
        },
        kind: {
          label: t('round.changes.kind'),
          value: ({ kind }) => t(`round.change.${kind}`),
          tone: ({ kind }) => tones[kind],
          place: 'key',
        },
        before: priceColumn('before'),
        after: priceColumn('after'),
      }}
    />
  );
}
