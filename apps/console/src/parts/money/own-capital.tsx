// What a member has put into a consortium, and what it gets from it.
import { graphql, type ResultRow } from '../../api/graphql';
import { Table } from '../../components';
import type { Firm, MemberVisit } from '../../visit';
import { isAboveZero } from './amounts';

const document = graphql(`
  query OwnCapital($firm: ID!, $id: ID!) {
    enterprise(id: $firm) {
      amountsToPay {
        reference
        book {
          id
        }
      }
    }
    accountItems(first: 100, partyId: $firm, actionId: $id, kinds: [CHARGE, CREDIT]) {
      nodes {
        id
        kind
        datedAt
        book {
          id
        }
        amount {
          amount
          currency
        }
        open {
          amount
          currency
        }
      }
    }
  }
`);

type Consortium = Readonly<Record<'id' | 'title', string>>;
type Item = ResultRow<typeof document, 'accountItems'>;

/** An item's id begins with what it is, such as "dividend" in "dividend_…". */
const getItemKind = ({ id }: Item): string => id.replace(/_.*/, '');

function describeStatus({ t, format }: MemberVisit, { kind, open: openAmount, book }: Item, reference = ''): string {
  if (!isAboveZero(openAmount)) return t('consortium.own.paid');
  // An item has a `book` if it is in the consortium's own accounts, and none if it is in the association's.
  const isInConsortiumsBook = Boolean(book);
  return t(kind === 'CHARGE' ? 'consortium.own.toPay' : 'consortium.own.toGet', {
    amount: format.money(openAmount),
    isDirect: String(isInConsortiumsBook),
    reference,
  });
}

/** The table of a firm's capital and dividends, or null if it has none. */
export async function ownCapital(visit: MemberVisit, firm: Firm, { id, title }: Consortium) {
  const { t, format, query } = visit;
  const { accountItems, enterprise } = await query(document, { firm: firm.id, id });
  const findReference = (item: Item) =>
    enterprise?.amountsToPay?.find(({ book }) => book?.id === item.book?.id)?.reference;
  const rows = accountItems?.nodes ?? [];
  if (rows.length === 0) return null;
  return (
    <Table
      id={id}
      title={t('consortium.own.title', { title })}
      rows={rows}
      columns={{
        what: {
          label: t('common.details'),
          value: (item) => t('consortium.own.item', { kind: getItemKind(item) }),
          note: (item) => describeStatus(visit, item, findReference(item)),
        },
        day: { label: t('common.date'), value: ({ datedAt }) => format.dayAndYear(datedAt) },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
    />
  );
}
