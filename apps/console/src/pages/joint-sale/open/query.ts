// Loads what the form for a new sale needs: the buyers, the rate of tax, and the earlier sale that it copies, if any.
import { isIdOf } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { loadClusters } from '../../../parts/pickers/clusters';
import { loadSuppliers } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import { termsFields } from '../fields.query';
import { loadPastSale } from './past-sale';
import { priceFields } from '../../../parts/deals/deal.query';

const taxDocument = graphql(`
  query TaxOfNewSale {
    association {
      currency
      rules {
        salesTax
      }
    }
  }
`);

/** What "Do this again" copies. Dates and papers are never copied. */
const earlierDocument = graphql(
  `
    query SaleToRepeat($id: ID!) {
      jointSale(id: $id) {
        title
        hasSeveralLots
        cluster {
          id
        }
        item {
          name
          unit
          unitDecimals
          specification
        }
        terms {
          ...SaleTermsFields
        }
        gatePrices {
          prices {
            ...PriceFields
          }
        }
        contract {
          buyer {
            id
            name
            status
          }
          prices {
            ...PriceFields
          }
        }
        offers {
          buyer {
            id
            name
            status
          }
          prices {
            ...PriceFields
          }
        }
      }
    }
  `,
  [termsFields, priceFields],
);

const loadEarlier = async (visit: MemberVisit, id: string) =>
  isIdOf(id, 'recordedAction') ? loadPastSale(visit, id) : (await visit.query(earlierDocument, { id })).jointSale;

/** Returns undefined if the address names an earlier sale that does not exist. */
export async function loadOpening(visit: MemberVisit) {
  const id = visit.address.searchParams.get('from');
  const earlier = id ? await loadEarlier(visit, id) : undefined;
  const { association } = await visit.query(taxDocument);
  const suppliers = await loadSuppliers(visit);
  if (earlier === null || !association) return undefined;
  const salesTax = association.rules?.salesTax ?? '0';
  return { earlier, suppliers, salesTax, currency: association.currency, clusters: await loadClusters(visit) };
}

export type Opening = NonNullable<Awaited<ReturnType<typeof loadOpening>>>;
