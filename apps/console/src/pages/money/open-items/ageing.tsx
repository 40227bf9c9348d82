// The ageing report. It lists what each party owes or is owed on a day, split by how long the amounts are overdue.
import { withQuery } from '../../../address/with-query';
import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import { Withheld } from '../../../api/withheld';
import { EmptyState, LinkButton, Table, type TableColumns, type Column } from '../../../components';
import type { PageContent } from '../../../frame';
import { readPeriod, PeriodForm } from '../../../parts/pickers/period';
import { lastMomentBefore } from '../../../texts/moments';
import { isDownload, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { withHeader } from '../../../parts/page-content';
import { isZero } from '../../../parts/money/amounts';
import { readChoice } from '../../../address/parameters';

const document = graphql(`
  query DebtsByAge($book: ID, $end: DateTime, $side: AccountSide, $after: String) {
    debtsByAge(book: $book, periodEndsAt: $end, inFavourOf: $side, first: 100, after: $after) {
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

/** The two lists of open items, each with the value that `inFavourOf` has for its items. */
export const sides = { receivables: 'ASSOCIATION', payables: 'PARTY' } as const;
export type Side = keyof typeof sides;

/** Links to the ageing report for a day such as "2026-12-31". Without `until`, the report is for today. */
export const linkToAgeing = (book: Book, side: Side, until?: string): string =>
  withQuery(book.linkTo('ageing'), { show: side, until });

export async function ageing(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, format, query, address } = visit;
  // The page defaults to today, and puts that day into its address so that its links name it. A download without a day
  // has all open bills, which other programs rely on.
  if (!isDownload(visit) && !address.searchParams.get('until'))
    address.searchParams.set('until', format.field(format.now));
  const { end } = readPeriod(visit);
  const side = readChoice(visit, 'show', ['payables', 'receivables'] as const) ?? 'receivables';

  const rows = await loadAll(async (after) => {
    const { debtsByAge } = await query(document, { book: book.consortium ?? null, end, side: sides[side], after });
    if (!debtsByAge) throw new Withheld();
    return debtsByAge;
  });
  const title = t('money.ageing.title');
  return withHeader(
    {
      back: book.backTo(side),
      title,
      note: t(`money.ageing.${side}`, { day: format.dayAndYear(end ? lastMomentBefore(end) : format.now) }),
      actions: <LinkButton href={book.linkToStatement()}>{t('print.allStatements')}</LinkButton>,
    },
    <>
      <PeriodForm isOneDay />
      <Table
        name={title}
        rows={rows}
        columns={buildColumns(visit, book)}
        sort="-total"
        hasSearch
        download="ageing"
        empty={<EmptyState icon="check" title={t('money.empty.bills')} />}
      />
    </>,
  );
}

function buildColumns({ t, format }: MemberVisit, book: Book): TableColumns<Debt> {
  const ageColumns = ages.map((age): [string, Column<Debt>] => [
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
    ...Object.fromEntries(ageColumns),
    total: { label: t('table.total'), value: 'total', total: true, place: 'key' },
  };
}
