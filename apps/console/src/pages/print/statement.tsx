import type { ResultOf } from 'gql.tada';
import { entriesFor } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader, PrintSheet, Table } from '../../components';
import { Download } from '../../components/table/controls';
import type { PageContent } from '../../frame';
import type { Money } from '../../texts/formatter';
import { joinWithCommas } from '../../texts/join-with-commas';
import { withParameter, type MemberVisit } from '../../visit';
import { billFor, entryName, withJoinedSteps } from '../account/entry-name';
import { lastDayOf } from '../account/item-words';
import { isDownload } from '../account/items.query';
import { less } from '../account/owed';
import { PeriodForm, periodIn } from './period';
import { Seal, sealFields } from './seal';

const document = graphql(
  `
    query Statement($id: ID!, $start: DateTime, $end: DateTime, $after: String, $hasStart: Boolean!) {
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
      before: memberStatement(partyId: $id, first: 1, latestFirst: true, periodEndsAt: $start) @include(if: $hasStart) {
        nodes {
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

/** The first row has only the balance brought forward. */
type Row = Partial<StatementLine> & Pick<StatementLine, 'datedAt' | 'balance'> & { readonly what: string };

/** The account of a member or supplier for a period, to print. A sheet has 100 lines, and the next one continues it. */
export async function statement(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo, who, address } = visit;
  const { start, end } = periodIn(visit);
  const load = (after: string | null) => visit.query(document, { id, start, end, after, hasStart: start !== null });
  const cursor = (!isDownload(visit) && address.searchParams.get('after')) || null;
  const { node, memberStatement: page, before, checkpoint } = await load(cursor);
  if (!page) return undefined;
  const lines = withJoinedSteps(await entriesFor(address, page, async (after) => (await load(after)).memberStatement));
  const [first] = lines;
  const forward = first
    ? { ...first.balance, amount: less(first.balance.amount, first.amount.amount) }
    : (before?.nodes[0]?.balance ?? { amount: '0', currency: who.association?.currency ?? '' });
  const nodes: Row[] = [
    {
      what: t('print.broughtForward'),
      balance: forward,
      datedAt: (!cursor && start) || (first?.datedAt ?? format.now),
    },
    ...lines.map((line) => ({ ...line, what: entryName(t, line) })),
  ];
  const name = (node && 'name' in node && node.name) || t('common.erasedName');
  const title = t('print.statementTitle');
  const until = format.dayAndYear(end ? lastDayOf(end) : format.now);
  const period = start ? t('print.period', { from: format.dayAndYear(start), until }) : t('print.upTo', { until });
  const body = (
    <>
      <div class="no-print">
        <PageHeader
          back={[linkTo('money'), t('money.title')]}
          title={name}
          actions={<Download link={(type) => withParameter(visit, 'download', type)} />}
        />
      </div>
      <PeriodForm visit={visit} />
      <PrintSheet
        from={who.association?.name}
        title={title}
        details={
          <>
            <b>{name}</b>
            <p>{period}</p>
          </>
        }
        footer={checkpoint && <Seal checkpoint={checkpoint} />}
      >
        <Table
          name={title}
          rows={{ ...page, nodes }}
          columns={columnsOf(visit)}
          hasDownload={isDownload(visit)}
          isBare
        />
        <p>
          <b>{closingOf(visit, name, nodes.at(-1)!.balance, page.pageInfo.hasNextPage)}</b>
        </p>
      </PrintSheet>
    </>
  );
  return { title, body };
}

/** Says who owes whom after the last line. */
function closingOf({ t, format }: MemberVisit, name: string, balance: Money, isContinued: boolean): string {
  if (isContinued) return t('print.carriedForward', { amount: format.money(balance) });
  const amount = format.money({ ...balance, amount: balance.amount.replace('-', '') });
  if (Number(balance.amount) === 0) return t('print.closing.settled');
  return t(Number(balance.amount) > 0 ? 'print.closing.owes' : 'print.closing.isOwed', { name, amount });
}

function columnsOf(visit: MemberVisit): Parameters<typeof Table<Row>>[0]['columns'] {
  const { t, format, linkTo } = visit;
  const isSheet = isDownload(visit);
  const purposeOf = ({ item, action = null }: Row) => billFor(visit, { ...item, action });
  const noteOf = ({ item, at, datedAt, ...row }: Row) =>
    joinWithCommas(
      purposeOf({ ...row, datedAt, item: item ?? null }),
      item?.paymentReference &&
        item.standing !== 'SETTLED' &&
        t('print.reference', { reference: item.paymentReference }),
      at && format.field(at) !== format.field(datedAt) && t('print.recordedOn', { day: format.shortDay(at) }),
    );
  // Nothing is left of a payment that was reversed, and it has no receipt.
  const receiptOf = ({ item }: Row) =>
    item?.paidAt && Number(item.amount.amount) !== 0 ? linkTo('print', 'receipt', item.id) : undefined;
  return {
    date: { label: t('money.columns.date'), value: ({ datedAt }) => ({ at: datedAt }) },
    what: {
      label: t('money.columns.details'),
      value: ({ what }) => what,
      note: noteOf,
      href: receiptOf,
      place: 'full',
    },
    purpose: isSheet && { label: t('money.columns.purpose'), value: purposeOf },
    amount: { label: t('money.columns.amount'), value: ({ amount }) => amount, place: 'key' },
    balance: { label: t('print.columns.balance'), value: ({ balance }) => balance, place: 'brief' },
    recorded: isSheet && { label: t('print.columns.recorded'), value: ({ at }) => at && { at } },
  };
}
