import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { articleFields } from '../fields.query';

/** All that a version says about an article. */
export const wholeArticle = graphql(
  `
    fragment WholeArticle on Article {
      ...ArticleFields
      unitDecimals
      weight
      depositTaxRate
      deposit {
        amount
        currency
      }
    }
  `,
  [articleFields],
);

export type WholeArticle = ResultOf<typeof wholeArticle>;
