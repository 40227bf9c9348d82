// Who owes how much, and for how long.
import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import { Withheld } from '../../../api/withheld';
import { EmptyState, LinkButton, Table, type TableColumns, type Column } from '../../../components';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { withHeader } from '../../../parts/page-content';
import { isZero } from '../../../parts/money/amounts';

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

type Debt = ResultRow<typeof document, 'debtsByAge'>;

const ages = ['notDue', 'upTo30Days', 'upTo60Days', 'upTo90Days', 'over90Days'] as const;

export async function ageing(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, format, query } = visit;
  const rows = await loadAll(async (after) => {
    const { debtsByAge } = await query(document, { book: book.consortium ?? null, after });
    if (!debtsByAge) throw new Withheld();
    return debtsByAge;
  });
  const title = t('money.ageing.title');
  return withHeader(
    {
      back: [book.linkTo('receive'), t('money.tabs.receivables')],
      title,
      note: t('money.ageing.help', { day: format.dayAndYear(format.now) }),
      actions: <LinkButton href={book.linkToStatement()}>{t('print.allStatements')}</LinkButton>,
    },
    <Table
      name={title}
      rows={rows}
      columns={buildColumns(visit, book)}
      sort="-total"
      hasSearch
      hasDownload
      empty={<EmptyState icon="check" title={t('money.empty.receivables')} />}
    />,
  );
}

function buildColumns({ t, format }: MemberVisit, book: Book): TableColumns<Debt> {
  const byAge = ages.map((age): [string, Column<Debt>] => [
    age,
    {
      label: t(`money.ages.${age}`),
      value: (debt) => debt[age],
      cell: (debt) => !isZero(debt[age]) && format.exact(debt[age]),
      total: true,
      place: 'brief',
    },
  ]);
  return {
    name: {
      label: t('money.columns.party'),
      value: ({ party }) => (party ? format.name(party) : t('money.ageing.others')),
      href: ({ party }) => party && book.linkToStatement(party.id),
    },
    ...Object.fromEntries(byAge),
    total: { label: t('table.total'), value: ({ total }) => total, total: true, place: 'key' },
  };
}
