// The GraphQL fragments that several pages of order rounds share.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';

export const articleFields = graphql(`
  fragment ArticleFields on Article {
    code
    name
    section
    unit
    step
    caseSize
    limit
    unitDecimals
    weight
    taxRate
    depositTaxRate
    deposit {
      amount
      currency
    }
    priceAlone {
      amount
      currency
    }
    tiers {
      from
      unitPrice {
        amount
        currency
      }
    }
  }
`);
export type Article = ResultOf<typeof articleFields>;

/**
 * A basket is what one member orders in a round. `paperWaits` means that a basket from paper waits for approval.
 * `waived` is the amount that the member need not pay ahead.
 * In a line, the member wants `quantity`, and accepts up to `most` to fill a case. `planned` is its share of the goods,
 * and `taken` is what it got. `unsigned` is the part of that which it neither accepted in its basket nor signed for.
 */
export const basketFields = graphql(`
  fragment BasketFields on Basket {
    number
    status
    paperWaits
    place {
      placeId
      name
      details
    }
    removedPlace
    priceChanges {
      outcome
    }
    leftOutReason
    isPaidAhead
    waived {
      amount
      currency
    }
    enterprise {
      id
      name
    }
    credit {
      amount
      currency
    }
    goods {
      amount
      currency
    }
    mostToPay {
      amount
      currency
    }
    limitWithTax {
      amount
      currency
    }
    provenSavingOnGoods {
      amount
      currency
    }
    lines {
      quantity
      most
      planned
      taken
      unsigned
      returned
      free
      article {
        code
        name
        unit
        priceAlone {
          amount
          currency
        }
        unitDecimals
        limit
      }
      unitPrice {
        amount
        currency
      }
      amount {
        amount
        currency
      }
    }
  }
`);
export type Basket = ResultOf<typeof basketFields>;

export const roundFields = graphql(`
  fragment RoundFields on OrderRound {
    id
    title
    reference
    version
    phase
    currency
    basis
    fee
    closesAt
    deliveryAt
    pickUp
    places {
      placeId
      name
      details
    }
    deliveryAddress
    orderedAt
    orderSkippedAt
    receivedAt
    billedAt
    cancelReason
    supplier {
      name
    }
    nextStep {
      command
      dueAt
      isCorrection
    }
    terms {
      paidAhead
      payment
      minimumOrder {
        amount
        currency
      }
    }
  }
`);
export type Round = ResultOf<typeof roundFields>;

/**
 * A case is ordered once members accept the share `fillFrom` of it. Freight is free if the goods are worth `freeFrom`.
 * A member signs a slip once what it takes beyond its basket is worth `slipFrom`.
 */
export const termsFields = graphql(`
  fragment SupplyTermsFields on SupplyTerms {
    expiresAt
    fee
    fillFrom
    freightBy
    freightTaxRate
    paidAhead
    waivedForGoodRecord
    payment
    ceiling {
      amount
      currency
    }
    freight {
      amount
      currency
    }
    slipFrom {
      amount
      currency
    }
    freeFrom {
      amount
      currency
    }
    minimumOrder {
      amount
      currency
    }
  }
`);
export type Terms = ResultOf<typeof termsFields>;
