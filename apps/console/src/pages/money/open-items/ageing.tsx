// Who owes how much, and for how long.
import type { ResultOf } from 'gql.tada';
import { allOf } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { Withheld } from '../../../api/withheld';
import { EmptyState, LinkButton, PageHeader, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import { withQuery, type Book } from '../book';

const document = graphql(`
  query DebtsByAge($book: ID, $after: String) {
    debtsByAge(book: $book, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        party {
          id
          name
        }
        notDue {
          amount
          currency
        }
        upTo30Days {
          amount
          currency
        }
        upTo60Days {
          amount
          currency
        }
        upTo90Days {
          amount
          currency
        }
        over90Days {
          amount
          currency
        }
        total {
          amount
          currency
        }
      }
    }
  }
`);

type Debt = NonNullable<ResultOf<typeof document>['debtsByAge']>['nodes'][number];
type Columns = Parameters<typeof Table<Debt>>[0]['columns'];

const ages = ['notDue', 'upTo30Days', 'upTo60Days', 'upTo90Days', 'over90Days'] as const;

export async function ageing(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, format, query, linkTo } = visit;
  const rows = await allOf(async (after) => {
    const { debtsByAge } = await query(document, { book: book.consortium ?? null, after });
    if (!debtsByAge) throw new Withheld();
    return debtsByAge;
  });
  const title = t('money.ageing.title');
  const statements = withQuery(linkTo('print', 'statements', 'all'), 'book', book.consortium);
  const body = (
    <>
      <PageHeader
        back={[book.linkTo('receive'), t('money.tabs.receivables')]}
        title={title}
        note={t('money.ageing.help', { day: format.dayAndYear(format.now) })}
        actions={<LinkButton href={statements}>{t('print.allStatements')}</LinkButton>}
      />
      <Table
        name={title}
        rows={rows}
        columns={columnsOf(visit, book)}
        sort="-total"
        hasSearch
        hasDownload
        empty={<EmptyState icon="check" title={t('money.empty.receivables')} />}
      />
    </>
  );
  return { title, body };
}

function columnsOf({ t, format, linkTo }: MemberVisit, book: Book): Columns {
  const byAge = ages.map((age): [string, Columns[string]] => [
    age,
    {
      label: t(`money.ages.${age}`),
      value: (debt) => debt[age],
      cell: (debt) => Number(debt[age].amount) !== 0 && format.exact(debt[age]),
      total: true,
      place: 'brief',
    },
  ]);
  return {
    name: {
      label: t('money.columns.party'),
      value: ({ party }) => (party ? format.name(party) : t('money.ageing.others')),
      href: ({ party }) =>
        party ? withQuery(linkTo('print', 'statement', party.id), 'book', book.consortium) : undefined,
    },
    ...Object.fromEntries(byAge),
    total: { label: t('table.total'), value: ({ total }) => total, total: true, place: 'key' },
  };
}
