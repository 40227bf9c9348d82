import { graphql, type ResultField } from '../../api/graphql';

export const firmsDocument = graphql(`
  query FirmReports($id: ID!, $year: Int!) {
    cluster(id: $id) {
      declined {
        count
      }
      firmTotals {
        year
        firms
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
`);
type Cluster = ResultField<typeof firmsDocument, 'cluster'>;
export type FirmReport = Cluster['firmReports'][number];
export type FirmTotals = Cluster['firmTotals'][number];
