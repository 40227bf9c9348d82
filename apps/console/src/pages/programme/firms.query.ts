// Queries the yearly reports of a cluster's member firms, and the totals of these reports. In the totals, `answers`
// counts the firms that gave each figure.
import { graphql, type ResultField } from '../../api/graphql';

export const totalsFields = graphql(`
  fragment FirmTotalsFields on FirmTotals {
    year
    firms
    members
    answers {
      jobs
      women
      young
      sales
      exports
    }
    jobs
    women
    young
    sales {
      amount
      currency
    }
    exports {
      amount
      currency
    }
    practices {
      practice
      firms
    }
  }
`);

export const firmsDocument = graphql(
  `
    query FirmReports($id: ID!, $year: Int!) {
      cluster(id: $id) {
        reportingFirms(year: $year) {
          k
          n
        }
        firmTotals {
          ...FirmTotalsFields
        }
        firmReports(year: $year) {
          enterprise {
            id
            name
          }
          jobs
          women
          young
          sales {
            amount
            currency
          }
          exports {
            amount
            currency
          }
          practices
        }
      }
    }
  `,
  [totalsFields],
);
type Cluster = ResultField<typeof firmsDocument, 'cluster'>;
export type FirmReport = Cluster['firmReports'][number];
export type FirmTotals = Cluster['firmTotals'][number];
