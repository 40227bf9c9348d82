import { graphql } from '../../api/graphql';

export const purchasesDocument = graphql(`
  query ListPurchases($after: String) {
    bulkPurchases(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        demandClosesAt
        commitmentsCloseAt
      }
    }
  }
`);

export const salesDocument = graphql(`
  query ListSales($after: String) {
    jointSales(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        dueAt
      }
    }
  }
`);

export const campaignsDocument = graphql(`
  query ListCampaigns($after: String) {
    campaigns(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        dueAt
      }
    }
  }
`);

export const consortiaDocument = graphql(`
  query ListConsortia($after: String) {
    consortia(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        stage
      }
    }
  }
`);
