// Loads the statement of account of a member or supplier. The page's address names the period and the book. A book is
// the set of accounts of the association or of one consortium.
import { orThrow } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { isDownload, type MemberVisit } from '../../../visit';
import {
  entryName,
  withCorrectedRecoveries,
  withJoinedSteps,
  withRecoveriesApart,
} from '../../../parts/money/entry-name';
import { readPeriod } from '../../../parts/pickers/period';
import { sealFields } from '../../../parts/print/seal';
import { subtract } from '../../../parts/money/amounts';

const pageFields = graphql(`
  fragment StatementPage on StatementLineConnection {
    pageInfo {
      hasNextPage
      endCursor
    }
    nodes {
      at
      datedAt
      belongsAt
      correctsDay
      recovered {
        amount
        currency
      }
      kind
      item {
        id
        paidAt
        countedAt
        amount {
          amount
        }
        kind
        isPrepayment
        isReturned
        undoes {
          id
          kind
        }
        isOutlay
        purpose
        invoiceNumber
        memberInvoice {
          id
          kind
        }
        booking {
          start
          end
          fee {
            cause
            charge {
              id
            }
          }
        }
        standing
        paymentReference
      }
      action {
        title
        ... on SharedAsset {
          timeZone
        }
      }
      amount {
        amount
        currency
      }
      balance {
        amount
        currency
      }
    }
  }
`);

/**
 * The API counts a request's cost by the most lines that it could return. So the first request for an account asks for
 * only 20 lines, and the later ones for 80.
 */
const startDocument = graphql(
  `
    query StatementStart($id: ID!, $book: ID, $start: DateTime, $end: DateTime, $after: String, $hasStart: Boolean!) {
      node(id: $id) {
        ... on Enterprise {
          name
        }
        ... on Supplier {
          name
        }
      }
      memberStatement(
        partyId: $id
        book: $book
        first: 20
        withRecoveries: true
        orderBy: DATE
        periodStartsAt: $start
        periodEndsAt: $end
        after: $after
      ) {
        ...StatementPage
      }
      before: memberStatement(partyId: $id, book: $book, first: 1, descending: true, periodEndsAt: $start)
        @include(if: $hasStart) {
        nodes {
          balance {
            amount
            currency
          }
        }
      }
    }
  `,
  [pageFields],
);

const continuationDocument = graphql(
  `
    query StatementContinued($id: ID!, $book: ID, $start: DateTime, $end: DateTime, $after: String) {
      memberStatement(
        partyId: $id
        book: $book
        first: 80
        withRecoveries: true
        orderBy: DATE
        periodStartsAt: $start
        periodEndsAt: $end
        after: $after
      ) {
        ...StatementPage
      }
    }
  `,
  [pageFields],
);

type StatementLine = ResultOf<typeof pageFields>['nodes'][number];

/** A row of the statement. The first row has only the balance brought forward. `what` is the name of the row. */
export type Row = Partial<StatementLine> & Pick<StatementLine, 'datedAt' | 'balance'> & { readonly what: string };

const issuerDocument = graphql(
  `
    query StatementIssuer($book: ID!, $isConsortium: Boolean!) {
      owner: node(id: $book) @include(if: $isConsortium) {
        ... on Consortium {
          title
        }
      }
      checkpoint {
        ...SealFields
      }
    }
  `,
  [sealFields],
);

/** Returns the id of the consortium whose book the address names, or null for the association's own book. */
export const readBookId = ({ address }: MemberVisit): string | null => address.searchParams.get('book') || null;

export type Issuer = Awaited<ReturnType<typeof loadIssuer>>;

/** Loads the name of the book's owner, and the checkpoint of the log that is printed on a statement as its seal. */
export async function loadIssuer(visit: MemberVisit) {
  const book = readBookId(visit);
  // The query requires an id. For the association's book it skips the owner, so "-" is only a placeholder.
  const { owner, checkpoint } = await visit.query(issuerDocument, { book: book ?? '-', isConsortium: book !== null });
  return { name: owner && 'title' in owner ? owner.title : visit.who.association?.name, checkpoint };
}

export type Statement = NonNullable<Awaited<ReturnType<typeof loadStatement>>>;

/**
 * Loads the party's name and the rows of its statement: the balance brought forward, and then the lines of the period.
 * Returns undefined if the viewer may not see the account.
 * @param page the cursor after which a page of 100 lines begins. Without a page, all lines are loaded.
 */
export async function loadStatement(visit: MemberVisit, id: string, page?: { readonly after: string | null }) {
  const { t, format, who } = visit;
  const { start, end } = readPeriod(visit);
  const variables = { id, book: readBookId(visit), start, end };
  const {
    node,
    memberStatement,
    before: linesBeforePeriod,
  } = await visit.query(startDocument, {
    ...variables,
    after: page?.after ?? null,
    hasStart: start !== null,
  });
  if (!memberStatement) return undefined;
  const pages = [memberStatement];
  let { pageInfo } = memberStatement;
  // A page of 100 lines takes two requests, of 20 and 80 lines.
  const mostRequests = page ? 2 : Infinity;
  while (pageInfo.hasNextPage && pages.length < mostRequests) {
    const data = await visit.query(continuationDocument, { ...variables, after: pageInfo.endCursor });
    const nextPage = orThrow(data.memberStatement, 'the next page of the statement');
    pages.push(nextPage);
    pageInfo = nextPage.pageInfo;
  }
  const postedLines = withCorrectedRecoveries(withJoinedSteps(pages.flatMap(({ nodes }) => nodes)));
  // Programs read the downloads, so a payment stays one row there, and what it recovered has a column.
  const lines = isDownload(visit) ? postedLines : withRecoveriesApart(postedLines);
  const [firstLine] = lines;
  const zero = { amount: '0', currency: who.association?.currency ?? '' };
  const balanceBeforePeriod = linesBeforePeriod?.nodes[0]?.balance ?? zero;
  const balanceBroughtForward = firstLine ? subtract(firstLine.balance, firstLine.amount) : balanceBeforePeriod;
  const isFirstPage = !page?.after;
  const dateOfFirstLine = firstLine?.datedAt ?? format.now;
  const broughtForwardAt = isFirstPage && start ? start : dateOfFirstLine;
  // A member's statement is written for the member, whoever prints it. Programs read the names in downloads.
  const isOwn = id.startsWith('enterprise_') && !isDownload(visit);
  const nameLine = (line: StatementLine) =>
    entryName(t, isDownload(visit) ? { ...line, recovered: null } : line, { isOwn });
  const nodes: [Row, ...Row[]] = [
    { what: t('print.broughtForward'), balance: balanceBroughtForward, datedAt: broughtForwardAt },
    ...lines.map((line) => ({ ...line, what: nameLine(line) })),
  ];
  const partyName = node && 'name' in node ? node.name : undefined;
  return { name: partyName || t('common.erasedName'), nodes, pageInfo };
}
