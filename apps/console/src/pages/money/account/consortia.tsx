// A consortium keeps a book of accounts of its own. This file has the parts of a member's money page about such books:
// the member's account in each book, and the links for the consortium's officers.
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { Card, LinkButton } from '../../../components';
import { isAboveZero, isZero, withoutSign } from '../../../parts/money/amounts';
import type { Firm, MemberVisit } from '../../../visit';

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

/**
 * Returns a card that links to the firm's statement of account in a consortium's book, and says what the consortium
 * owes the firm, if anything. Returns null if the account has no entries, or if the viewer may not see it.
 */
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

/** A book is opened as an officer, so its link names no firm to act for. */
const noFirm = undefined;

/** A button for each consortium whose books the viewer keeps. */
export const linksToBooks = ({ t, linkAs }: MemberVisit, consortia: readonly Consortium[]) =>
  consortia
    .filter(({ viewerRoles }) => viewerRoles.some((role) => role === 'COORDINATOR' || role === 'TREASURER'))
    .map(({ id, title }) => (
      <LinkButton href={linkAs(noFirm, 'money', id)}>{t('money.booksOf', { title })}</LinkButton>
    ));
