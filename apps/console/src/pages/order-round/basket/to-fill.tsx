// Tells members how much more fills a case. They see that only where they see the whole order.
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

/** What is missing to fill a case as the saved baskets stand, by article. */
export const ToFillContext = createContext<ReadonlyMap<string, string>>(new Map());

export async function loadToFill({ query }: MemberVisit, { id, phase, disclosure }: MemberRound) {
  const order = phase === 'OPEN' && disclosure === 'OPEN' ? (await query(document, { id })).orderRound?.order : null;
  return new Map(order?.lines.map(({ article, toFillCase }) => [article.code, toFillCase]));
}

export function ToFill({ article: { code } }: { readonly article: Pick<Article, 'code'> }) {
  const { t, format } = useVisit();
  const missing = useContext(ToFillContext).get(code);
  return isPositive(missing) ? <small>{t('round.basket.toFill', { quantity: format.number(missing!) })}</small> : null;
}
