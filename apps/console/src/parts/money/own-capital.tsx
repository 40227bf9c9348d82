// What a member has put into a consortium, and what it gets from it.
import { graphql } from '../../api/graphql';
import { Table } from '../../components';
import type { Firm, MemberVisit } from '../../visit';
import { isAboveZero } from './amounts';

const document = graphql(`
  query OwnCapital($firm: ID!, $id: ID!) {
    accountItems(first: 100, partyId: $firm, actionId: $id, kinds: [CHARGE, CREDIT]) {
      nodes {
        id
        kind
        datedAt
        paymentReference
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

/** The table of a firm's capital and dividends, or null if it has none. An item's id says what it is. */
export async function ownCapital({ t, format, query }: MemberVisit, firm: Firm, { id, title }: Consortium) {
  const rows = (await query(document, { firm: firm.id, id })).accountItems?.nodes ?? [];
  return rows.length === 0 ? null : (
    <Table
      id={id}
      title={t('consortium.own.title', { title })}
      rows={rows}
      columns={{
        what: {
          label: t('common.details'),
          value: (item) => t('consortium.own.item', { kind: item.id.split('_')[0]! }),
          note: ({ kind, open, book, paymentReference }) =>
            isAboveZero(open)
              ? t(kind === 'CHARGE' ? 'consortium.own.toPay' : 'consortium.own.toGet', {
                  amount: format.money(open),
                  isDirect: String(Boolean(book)),
                  reference: paymentReference ?? '',
                })
              : t('consortium.own.paid'),
        },
        day: { label: t('common.date'), value: ({ datedAt }) => format.dayAndYear(datedAt) },
        amount: { label: t('common.amount'), value: 'amount', place: 'key' },
      }}
    />
  );
}

type Consortium = Readonly<Record<'id' | 'title', string>>;
