import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Facts } from '../../components';
import { useVisit } from '../../visit';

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

/** What a consortium owns and owes today, as its members see it. */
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
        ...rows,
        [t('consortium.books.netAssets'), <b>{format.money(books.netAssets)}</b>],
        [t('consortium.books.surplus'), books.surplus],
      ]}
    />
  );
}
