// Loads the stored prices of a joint action or an agreement, so that gaps.ts can compare them: the prices that a member
// has alone, and those that members have together.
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

/** Converts an amount with its exchange rate. A missing amount becomes NaN, which raises no question. */
const toPrice = (money: { readonly amount: string } | null | undefined, rate = '1'): Price => ({
  amount: Number(money?.amount) * Number(rate),
});

/** Loads the prices to compare for this id. It leaves out those that the viewer may not see, such as sealed bids. */
export async function loadPrices(visit: MemberVisit, id: string): Promise<Prices[]> {
  const data = await visit.query(document, { id });
  const node = unlessWithheld(() => data.node);
  if (node?.__typename === 'SupplyAgreement') return loadArticles(visit, node);
  const prices = unlessWithheld(() => {
    if (node?.__typename === 'BulkPurchase') return [pricesOfPurchase(node)];
    if (node?.__typename === 'SharedAsset') return [pricesOfAsset(node)];
    if (node?.__typename === 'JointSale') return [pricesOfSale(node)];
    return node?.__typename === 'Campaign' ? pricesOfCampaign(node) : [];
  });
  return prices ?? [];
}

/** Compares the baselines that nothing corrects with the winning offer or, before the award, with all valid offers. */
function pricesOfPurchase({ title, baselines, offers, award }: Stored<'BulkPurchase'>): Prices {
  const isCorrected = (id: string) => baselines.some(({ corrects }) => corrects === id);
  const currentBaselines = baselines.filter(({ id }) => !isCorrected(id));
  const comparedOffers = (offers ?? []).filter(({ id, expired }) => (award ? id === award.offerId : !expired));
  return {
    name: title,
    alone: currentBaselines.map(({ schedule }) => toPrice(schedule?.[0]?.unitPrice)),
    together: comparedOffers.map(({ tiers, exchange }) => toPrice(tiers[0]?.unitPrice, exchange?.rate)),
  };
}

/** Compares the latest price of hiring elsewhere with the latest tariff for members. */
const pricesOfAsset = ({ title, hireBaselines, tariffs }: Stored<'SharedAsset'>): Prices => ({
  name: title,
  alone: hireBaselines.slice(-1).map(({ rate, per }) => ({ ...toPrice(rate), per })),
  together: tariffs.slice(-1).map(({ member, basis }) => ({ ...toPrice(member), per: basis })),
});

/** Compares the latest prices at the farm gate with the contract or, before that, with all offers. */
function pricesOfSale({ title, gatePrices, contract, bids }: Stored<'JointSale'>): Prices {
  const latestGatePrices = gatePrices.at(-1)?.prices ?? [];
  const comparedOffers = contract ? [contract] : (bids ?? []);
  return {
    name: title,
    isSale: true,
    alone: latestGatePrices.map(({ grade, unitPrice }) => ({ ...toPrice(unitPrice), per: grade })),
    together: comparedOffers.flatMap(({ prices, exchange }) =>
      prices.map(({ grade, unitPrice }) => ({ ...toPrice(unitPrice, exchange?.rate), per: grade })),
    ),
  };
}

/** Compares the two amounts of each line of the proposed budget or, without a proposal, of the approved one. */
function pricesOfCampaign({ budget, proposedBudget }: Stored<'Campaign'>): Prices[] {
  const lines = (proposedBudget ?? budget)?.lines ?? [];
  return lines.map(({ name, alone, amount }) => ({ name, alone: [toPrice(alone)], together: [toPrice(amount)] }));
}

/** Loads the articles that the proposed list adds or changes. The others were asked about before. */
async function loadArticles({ query }: MemberVisit, { versions }: Stored<'SupplyAgreement'>): Promise<Prices[]> {
  const id = versions.find(({ status }) => status === 'PROPOSED')?.priceList?.id;
  if (!id) return [];
  const changes = (await query(changesDocument, { id })).priceList?.changedArticles;
  // The API compares both price lists anew for each page of changes. With several pages, the whole list is cheaper.
  const articles = changes?.pageInfo.hasNextPage
    ? await loadAll(async (after) => (await query(articlesDocument, { id, after })).priceList?.articles)
    : compact(changes?.nodes.map(({ after }) => after) ?? []);
  return articles.map(({ name, priceAlone, tiers }) => ({
    name,
    alone: [toPrice(priceAlone)],
    together: [toPrice(tiers[0]?.unitPrice)],
  }));
}
