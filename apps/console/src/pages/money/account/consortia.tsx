// A member's accounts in the books of consortia, and the way to these books for their officers.
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { Card, LinkButton } from '../../../components';
import { isAboveZero, isZero, withoutSign } from '../../../parts/money/amounts';
import type { Firm, MemberVisit } from '../../../visit';
import { withQuery } from '../book';

const document = graphql(`
  query BalanceWithConsortium($firm: ID!, $book: ID!) {
    memberStatement(partyId: $firm, book: $book, first: 1, orderBy: DATE, descending: true) {
      nodes {
        balance {
          amount
          currency
        }
      }
    }
  }
`);

interface Consortium {
  readonly id: string;
  readonly title: string;
  readonly viewerRoles: readonly string[];
}

/** What the consortium owes the firm, with its statement of account. Null if they have had no dealings. */
export async function loadConsortiumAccountCard(
  { t, format, query, linkAs }: MemberVisit,
  firm: Firm,
  { id, title }: Consortium,
) {
  const data = await query(document, { firm: firm.id, book: id });
  const balance = unlessWithheld(() => data.memberStatement)?.nodes[0]?.balance;
  if (!balance) return null;
  const isCredit = !isZero(balance) && !isAboveZero(balance);
  return (
    <Card title={t('money.accountWith', { title })}>
      {isCredit && <p>{t('money.consortiumOwesYou', { title, amount: format.money(withoutSign(balance)) })}</p>}
      <p>
        <a href={withQuery(linkAs(firm.id, 'print', 'statement', firm.id), { book: id })}>
          {t('money.statementWith', { title })}
        </a>
      </p>
    </Card>
  );
}

/** A button for each consortium whose books the viewer keeps. */
export const linksToBooks = ({ t, linkAs }: MemberVisit, consortia: readonly Consortium[]) =>
  consortia
    .filter(({ viewerRoles }) => viewerRoles.some((role) => role === 'COORDINATOR' || role === 'TREASURER'))
    .map(({ id, title }) => (
      <LinkButton href={linkAs(undefined, 'money', id)}>{t('money.booksOf', { title })}</LinkButton>
    ));
