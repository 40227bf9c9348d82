// The prices alone and together that a joint action or a price list has so far.
import { compact } from 'es-toolkit';
import { loadAll } from '../../api/all';
import { graphql, type ResultField } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';
import type { Price, Prices } from './gaps';

const document = graphql(`
  query StoredPrices($id: ID!) {
    node(id: $id) {
      __typename
      ... on BulkPurchase {
        title
        award {
          offerId
        }
        baselines {
          id
          corrects
          schedule {
            unitPrice {
              amount
            }
          }
        }
        offers {
          id
          expired
          exchange {
            rate
          }
          tiers {
            unitPrice {
              amount
            }
          }
        }
      }
      ... on SharedAsset {
        title
        hireBaselines {
          per
          rate {
            amount
          }
        }
        tariffs {
          basis
          member {
            amount
          }
        }
      }
      ... on JointSale {
        title
        gatePrices {
          prices {
            grade
            unitPrice {
              amount
            }
          }
        }
        contract {
          exchange {
            rate
          }
          prices {
            grade
            unitPrice {
              amount
            }
          }
        }
        bids: offers {
          exchange {
            rate
          }
          prices {
            grade
            unitPrice {
              amount
            }
          }
        }
      }
      ... on Campaign {
        budget {
          lines {
            name
            amount {
              amount
            }
            alone {
              amount
            }
          }
        }
        proposedBudget {
          lines {
            name
            amount {
              amount
            }
            alone {
              amount
            }
          }
        }
      }
      ... on SupplyAgreement {
        versions {
          status
          priceList {
            id
          }
        }
      }
    }
  }
`);

const priceFields = graphql(`
  fragment BothPrices on Article {
    name
    priceAlone {
      amount
    }
    tiers {
      unitPrice {
        amount
      }
    }
  }
`);

const changesDocument = graphql(
  `
    query ChangedShopPrices($id: ID!) {
      priceList(id: $id) {
        changedArticles(first: 100) {
          pageInfo {
            hasNextPage
          }
          nodes {
            after {
              ...BothPrices
            }
          }
        }
      }
    }
  `,
  [priceFields],
);

const articlesDocument = graphql(
  `
    query ShopPrices($id: ID!, $after: String) {
      priceList(id: $id) {
        articles(first: 100, after: $after) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            ...BothPrices
          }
        }
      }
    }
  `,
  [priceFields],
);

type Stored<Type> = Extract<ResultField<typeof document, 'node'>, { __typename: Type }>;

const toPrice = (money: { readonly amount: string } | null | undefined, rate = '1'): Price => ({
  amount: Number(money?.amount) * Number(rate),
});

/** Prices that the viewer may not see, such as sealed bids, are not compared. */
export async function loadPrices(visit: MemberVisit, id: string): Promise<Prices[]> {
  const data = await visit.query(document, { id });
  const node = unlessWithheld(() => data.node);
  if (node?.__typename === 'SupplyAgreement') return loadArticles(visit, node);
  const things = unlessWithheld(() => {
    if (node?.__typename === 'BulkPurchase') return [ofPurchase(node)];
    if (node?.__typename === 'SharedAsset') return [ofAsset(node)];
    if (node?.__typename === 'JointSale') return [ofSale(node)];
    return node?.__typename === 'Campaign' ? ofCampaign(node) : [];
  });
  return things ?? [];
}

/** A price that is being corrected, or was, is not compared any more. */
const ofPurchase = ({ title, baselines, offers, award }: Stored<'BulkPurchase'>): Prices => ({
  name: title,
  alone: baselines
    .filter(({ id }) => baselines.every(({ corrects }) => corrects !== id))
    .map(({ schedule }) => toPrice(schedule?.[0]?.unitPrice)),
  together: (offers ?? [])
    .filter(({ id, expired }) => (award ? id === award.offerId : !expired))
    .map(({ tiers, exchange }) => toPrice(tiers[0]?.unitPrice, exchange?.rate)),
});

const ofAsset = ({ title, hireBaselines, tariffs }: Stored<'SharedAsset'>): Prices => ({
  name: title,
  alone: hireBaselines.slice(-1).map(({ rate, per }) => ({ ...toPrice(rate), per })),
  together: tariffs.slice(-1).map(({ member, basis }) => ({ ...toPrice(member), per: basis })),
});

const ofSale = ({ title, gatePrices, contract, bids }: Stored<'JointSale'>): Prices => ({
  name: title,
  isSale: true,
  alone: gatePrices.at(-1)?.prices.map(({ grade, unitPrice }) => ({ ...toPrice(unitPrice), per: grade })) ?? [],
  together: (contract ? [contract] : (bids ?? [])).flatMap(({ prices, exchange }) =>
    prices.map(({ grade, unitPrice }) => ({ ...toPrice(unitPrice, exchange?.rate), per: grade })),
  ),
});

const ofCampaign = ({ budget, proposedBudget }: Stored<'Campaign'>): Prices[] =>
  (proposedBudget ?? budget)?.lines.map(({ name, alone, amount }) => ({
    name,
    alone: [toPrice(alone)],
    together: [toPrice(amount)],
  })) ?? [];

/** The articles that the proposed list adds or changes. The others were asked about before. */
async function loadArticles({ query }: MemberVisit, { versions }: Stored<'SupplyAgreement'>): Promise<Prices[]> {
  const id = versions.find(({ status }) => status === 'PROPOSED')?.priceList?.id;
  if (!id) return [];
  const changes = (await query(changesDocument, { id })).priceList?.changedArticles;
  // Each page of changes compares both lists anew, so it is cheaper to read the whole list if there are many.
  const articles = changes?.pageInfo.hasNextPage
    ? await loadAll(async (after) => (await query(articlesDocument, { id, after })).priceList?.articles)
    : compact(changes?.nodes.map(({ after }) => after) ?? []);
  return articles.map(({ name, priceAlone, tiers }) => ({
    name,
    alone: [toPrice(priceAlone)],
    together: [toPrice(tiers[0]?.unitPrice)],
  }));
}
