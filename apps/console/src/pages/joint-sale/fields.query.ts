// The fields that several queries about a sale share.
import { graphql } from '../../api/graphql';

export const termsFields = graphql(`
  fragment SaleTermsFields on SaleTerms {
    grades
    advance
    priceAlone
    taxRate
    taxNote
    advancesFrom
    overpaid
    rejectsBorneBy
    countedWeight
    target {
      value
      unit
    }
  }
`);
