import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Facts } from '../../components';
import { useVisit } from '../../visit';
import { lastMomentBefore } from '../../texts/moments';

const rowFields = graphql(`
  fragment BooksRowFields on AnnualStatementRow {
    group
    action {
      title
    }
    amount {
      amount
      currency
    }
  }
`);

export const booksFields = graphql(
  `
    fragment BooksFields on ConsortiumBooks {
      assets {
        rows {
          ...BooksRowFields
        }
      }
      liabilities {
        rows {
          ...BooksRowFields
        }
      }
      end
      workingCapital {
        amount
        currency
      }
      netAssets {
        amount
        currency
      }
      surplus {
        amount
        currency
      }
    }
  `,
  [rowFields],
);

/** Names the day of the books. An auditor gets those of the last day of the permit's period. */
export function useBooksTitle({ end }: ResultOf<typeof booksFields>): string {
  const { t, format } = useVisit();
  if (!end) return t('consortium.books.title');
  return t('consortium.books.titleOn', { day: format.dayAndYear(lastMomentBefore(end)) });
}

/** What a consortium owns and owes, as its members see it. */
export function Books({ of: books }: { readonly of: ResultOf<typeof booksFields> }) {
  const { t, format } = useVisit();
  const rows = (['assets', 'liabilities'] as const).flatMap((side) =>
    books[side].rows.map(({ group, action, amount }) => {
      // A row is named after its joint action. Other rows are named after their group of accounts.
      const name = action?.title ?? t.optional(`year.${side}.${group}`) ?? t.optional(`year.groups.${group}`);
      const sign = side === 'assets' ? '' : '−';
      return [name, `${sign}${format.money(amount)}`] as const;
    }),
  );
  return (
    <Facts
      of={[
        [t('consortium.books.workingCapital'), books.workingCapital],
        ...rows,
        [t('consortium.books.netAssets'), <b>{format.money(books.netAssets)}</b>],
        [t('consortium.books.surplus'), books.surplus],
      ]}
    />
  );
}
