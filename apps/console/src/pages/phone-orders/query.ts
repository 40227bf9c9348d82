// Loads what the grid of orders by phone needs of any kind of joint action.
import { isIdOf } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { loadMemberNames } from '../../parts/pickers/member-names';
import { Names } from '../../parts/pickers/names';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query PhoneOrders($id: ID!) {
    node(id: $id) {
      __typename
      ... on JointAction {
        title
        phoneOrders {
          kind
          isOpen
          answered
          orders {
            enterprise {
              id
              name
            }
            proposal {
              id
              status
              reason
              mayWithdraw
            }
            lines {
              code
              name
              quantity {
                value
                unit
              }
              isBeforeTax
              price {
                amount
                currency
              }
            }
            amount {
              amount
              currency
            }
            start
            end
            pieces
          }
        }
      }
      ... on OrderRound {
        version
      }
      ... on BulkPurchase {
        version: termsVersion
        salesTax
        currency
        item {
          unit
        }
        orderPrices {
          enterprise {
            id
          }
          unitPrice {
            amount
          }
        }
      }
      ... on SharedAsset {
        rules {
          pieces
        }
      }
      ... on Campaign {
        fundings {
          fixedPledge {
            amount
            currency
          }
        }
      }
      ... on JointSale {
        currency
        item {
          unit
        }
        terms {
          grades
        }
      }
    }
  }
`);

const articlesDocument = graphql(`
  query PhoneOrderArticles($id: ID!, $after: String) {
    orderRound(id: $id) {
      articles(first: 100, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          code
          name
          unit
        }
      }
    }
  }
`);

/** Loads the members and the articles that a row can name. An article is typed by its name or its code. */
export async function loadChoices(visit: MemberVisit, id: string) {
  const list = isIdOf(id, 'orderRound')
    ? await loadAll(async (after) => (await visit.query(articlesDocument, { id, after })).orderRound?.articles)
    : [];
  const articles = new Names(
    list.map(({ code, name, unit }) => ({ id: code, name: `${name} (${unit})`, detail: code })),
  );
  const bareNames = new Names(list.map(({ code, name }) => ({ id: code, name })));
  const findArticle = (typed: string) =>
    articles.findId(typed) ??
    bareNames.findId(typed) ??
    list.find(({ code }) => code.toLowerCase() === typed.toLowerCase())?.code;
  return { ...(await loadMemberNames(visit)), articles, findArticle };
}
export type Choices = Awaited<ReturnType<typeof loadChoices>>;

/**
 * Loads the data of one grid. A joint action has an entry in `phoneOrders` for each kind of answer that it takes, such
 * as pledges and bookings. The address chooses the kind, and the default is the first. Fields that this kind of joint
 * action lacks get empty values.
 */
export async function loadSheet(visit: MemberVisit, id: string, kindInAddress: string | undefined) {
  const { node } = await visit.query(document, { id });
  if (!node || !('phoneOrders' in node)) return undefined;
  const sheet = node.phoneOrders.find(({ kind }) => !kindInAddress || kind.toLowerCase() === kindInAddress);
  if (!sheet) return undefined;
  return {
    ...sheet,
    ...(await loadChoices(visit, id)),
    id,
    title: node.title,
    version: 'version' in node ? node.version : undefined,
    unit: 'item' in node ? node.item.unit : '',
    currency: 'currency' in node ? node.currency : (visit.who.association?.currency ?? ''),
    salesTax: 'salesTax' in node ? node.salesTax : null,
    fixedPledge: 'fundings' in node && node.fundings.at(-1)?.fixedPledge,
    hasPieces: node.__typename === 'SharedAsset' && (node.rules.pieces ?? 1) > 1,
    grades: node.__typename === 'JointSale' ? node.terms.grades : [],
    prices: ('orderPrices' in node && node.orderPrices) || [],
  };
}
export type Sheet = NonNullable<Awaited<ReturnType<typeof loadSheet>>>;
export type Order = Sheet['orders'][number];
