import type { ResultOf } from 'gql.tada';
import { entriesFor } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import { keepsBooks, type MemberVisit } from '../../visit';
import { billFor, daysOf, entryName, withJoinedSteps } from '../account/entry-name';
import { PeriodForm, periodIn } from './period';
import { Seal, sealFields } from './seal';
import { WrongPaymentLink } from './take-back';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(
  `
    query Statement($id: ID!, $start: DateTime, $end: DateTime, $after: String) {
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
        first: 100
        byDate: true
        periodStartsAt: $start
        periodEndsAt: $end
        after: $after
      ) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          at
          datedAt
          kind
          item {
            id
            paidAt
            amount {
              amount
            }
            isPrepayment
            invoiceNumber
            booking {
              start
              end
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
      checkpoint {
        ...SealFields
      }
    }
  `,
  [sealFields],
);

type StatementLine = NonNullable<ResultOf<typeof document>['memberStatement']>['nodes'][number];

/** The account of a member or supplier for a period, to print. */
export async function statement(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, who, address } = visit;
  const { start, end } = periodIn(visit);
  const loadPage = (after: string | null) => visit.query(document, { id, start, end, after });
  const data = await loadPage(null);
  const lines = data.memberStatement;
  if (!lines) return undefined;
  // The page shows the first 100 entries. The table for a spreadsheet has all of them.
  const tableEntries = await entriesFor(address, lines, async (after) => (await loadPage(after)).memberStatement);
  return {
    title: t('print.statementTitle'),
    body: (
      <>
        <PageHeader back={[linkTo('money'), t('frame.tabs.money')]} title={t('print.statementTitle')}>
          <p>{joinWithCommas(data.node && 'name' in data.node && data.node.name, who.association?.name)}</p>
          <p class="small">{format.day(format.now)}</p>
        </PageHeader>
        <PeriodForm visit={visit} />
        <section>
          <table>
            {withJoinedSteps(lines.nodes).map((line) => (
              <Line visit={visit} line={line} />
            ))}
          </table>
          {lines.pageInfo.hasNextPage && <p class="alert">{t('print.tooManyLines')}</p>}
        </section>
        <Seal checkpoint={data.checkpoint} />
      </>
    ),
    table: {
      name: t('print.statementTitle'),
      head: [
        t('print.columns.day'),
        t('print.columns.what'),
        t('print.columns.action'),
        t('print.columns.amount'),
        t('print.columns.balance'),
        t('print.columns.recorded'),
      ],
      rows: withJoinedSteps(tableEntries).map((line) => [
        format.field(line.datedAt),
        entryName(t, line),
        line.action?.title,
        Number(line.amount.amount),
        Number(line.balance.amount),
        format.field(line.at),
      ]),
    },
  };
}

interface LineProps {
  readonly visit: MemberVisit;
  readonly line: StatementLine;
}

/**
 * An entry with its amount and the balance after it, which `exact` writes without the currency. A payment has a link to
 * its receipt.
 */
function Line({ visit, line: { at, datedAt, kind, item, action, amount, balance } }: LineProps) {
  const { t, format, linkTo } = visit;
  const name = entryName(t, { kind, item });
  // Nothing is left of a payment that was taken back, and it has no receipt.
  const hasReceipt = item?.paidAt && Number(item.amount.amount) !== 0;
  return (
    <tr>
      <td>
        {hasReceipt ? <a href={linkTo('print', 'receipt', item.id)}>{name}</a> : name}
        <br />
        <small>
          {joinWithCommas(daysOf(visit, { at, datedAt }), billFor(visit, { ...item, action }))}
          {item?.paymentReference && item.standing !== 'SETTLED' && (
            <>
              , {t('money.reference')}: <b>{item.paymentReference}</b>
            </>
          )}
          {hasReceipt && keepsBooks(visit) && (
            <>
              {' '}
              <WrongPaymentLink visit={visit} id={item.id} />
            </>
          )}
        </small>
      </td>
      <td class="r">{format.money(amount)}</td>
      <td class="r">
        <b>{format.exact(balance)}</b>
      </td>
    </tr>
  );
}
