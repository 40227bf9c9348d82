// Suppliers sell whole cases. This file tells members how much more of an article they would have to order together to
// fill a case. The hint appears only in open rounds in which members may see the whole order.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { graphql } from '../../../api/graphql';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Article } from '../fields.query';
import { isPositive } from '../words';
import type { MemberRound } from './member.query';

const document = graphql(`
  query CasesToFill($id: ID!) {
    orderRound(id: $id) {
      order {
        lines {
          toFillCase
          article {
            code
          }
        }
      }
    }
  }
`);

/** The quantity that the saved baskets lack to fill a case, by the article's code. */
export const ToFillContext = createContext<ReadonlyMap<string, string>>(new Map());

export async function loadToFill({ query }: MemberVisit, { id, phase, disclosure }: MemberRound) {
  const seesOpenOrder = phase === 'OPEN' && disclosure === 'OPEN';
  const order = seesOpenOrder ? (await query(document, { id })).orderRound?.order : null;
  return new Map(order?.lines.map(({ article, toFillCase }) => [article.code, toFillCase]));
}

export function ToFill({ article: { code } }: { readonly article: Pick<Article, 'code'> }) {
  const { t, format } = useVisit();
  const missingQuantity = useContext(ToFillContext).get(code);
  if (missingQuantity === undefined || !isPositive(missingQuantity)) return null;
  return <small>{t('round.basket.toFill', { quantity: format.number(missingQuantity) })}</small>;
}
