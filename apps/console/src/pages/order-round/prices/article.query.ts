import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import { articleFields } from '../fields.query';

const document = graphql(
  `
    query ListedArticle($id: ID!, $code: String!) {
      priceList(id: $id) {
        article(code: $code) {
          ...ArticleFields
        }
      }
    }
  `,
  [articleFields],
);

/** Loads an article of the price list with this id. Without a code, there is none. */
export const loadListedArticle = async (visit: MemberVisit, id: string, code: string | null) =>
  code ? (await visit.query(document, { id, code })).priceList?.article : undefined;
