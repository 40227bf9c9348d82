import { loadAll } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import { Table, type TableColumns } from '../../components';
import { isZero, negate } from '../../parts/money/amounts';
import { billFor } from '../../parts/money/bill';
import { entryName } from '../../parts/money/entry-name';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query BillsOfMember($partyId: ID!, $actionId: ID, $kinds: [AccountItemKind!], $after: String) {
    accountItems(partyId: $partyId, actionId: $actionId, kinds: $kinds, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        status
        datedAt
        inFavourOf
        isPrepayment
        purpose
        incomeCategory
        invoiceNumber
        amount {
          amount
          currency
        }
        undoes {
          id
        }
        book {
          id
        }
        memberInvoice {
          id
          kind
        }
        booking {
          start
          end
        }
      }
    }
  }
`);

type Item = ResultRow<typeof document, 'accountItems'>;

const kindsInActions: Item['kind'][] = ['CHARGE', 'CREDIT', 'CORRECTION', 'ADVANCE'];
const kindsOfDues: Item['kind'][] = ['DUES', 'JOINING_FEE', 'INCOME', 'INCOME_REFUND'];

const isDues = ({ kind, incomeCategory }: Item): boolean =>
  ['DUES', 'JOINING_FEE', 'JOINING_FEES'].includes(incomeCategory ?? kind);

/** What was taken back is already deducted from the amount of its bill. */
const stands = ({ status, undoes, amount }: Item): boolean => status === 'POSTED' && !undoes && !isZero(amount);

/** The table of a member's bills and credits for a joint action or, without one, for its membership. */
export async function loadBills(visit: MemberVisit, partyId: string, actionId: string | null) {
  const { t, query } = visit;
  const asked = { partyId, actionId, kinds: actionId ? kindsInActions : kindsOfDues };
  const items = await loadAll(async (after) => (await query(document, { ...asked, after })).accountItems);
  const rows = items.filter((item) => stands(item) && (actionId !== null || isDues(item)));
  return (
    <Table
      title={t('benefits.bills')}
      note={t('benefits.billsHelp')}
      rows={rows}
      columns={buildColumns(visit, partyId, rows)}
    />
  );
}

function buildColumns(visit: MemberVisit, partyId: string, rows: readonly Item[]): TableColumns<Item> {
  const { t, linkTo } = visit;
  const statement = linkTo('print', 'statement', partyId);
  const separator = statement.includes('?') ? '&' : '?';
  return {
    what: {
      label: t('common.details'),
      value: (item) => entryName(t, { kind: item.kind, item }),
      note: (item) => billFor(visit, { ...item, action: null }),
      href: ({ memberInvoice, book }) =>
        memberInvoice ? linkTo('invoices', memberInvoice.id) : statement + (book ? `${separator}book=${book.id}` : ''),
    },
    date: { label: t('common.date'), day: 'datedAt', place: 'brief' },
    amount: {
      label: t('common.amount'),
      value: ({ amount, inFavourOf }) => (inFavourOf === 'ASSOCIATION' ? amount : negate(amount)),
      total: rows.length > 1 || undefined,
      place: 'key',
    },
  };
}
