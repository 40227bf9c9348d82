import { graphql } from '../../../api/graphql';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { unclear } from '../../../texts/typed';

const document = graphql(`
  query FirstChangedArticle($id: ID!) {
    priceList(id: $id) {
      changedArticles(first: 1) {
        nodes {
          kind
        }
      }
    }
  }
`);

/** The API accepts a list that equals the approved one, but a second person would have nothing to decide. */
export const requireChangedList: Check = async (form, { query }) => {
  const id = readText(form, 'priceListId');
  if (!id) return form;
  const { priceList } = await query(document, { id });
  return priceList?.changedArticles?.nodes.length === 0 ? unclear('PRICES_UNCHANGED', {}) : form;
};
