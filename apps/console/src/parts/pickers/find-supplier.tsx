import { graphql } from '../../api/graphql';
import type { Mutation } from '../../api/mutations';
import { AboveForm, type WithChildren } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { Search } from './search';

/** What a form needs to offer suppliers, and `FindSupplier` to know that there are more. */
export const foundSupplierFields = graphql(`
  fragment FoundSuppliers on SupplierConnection {
    pageInfo {
      hasNextPage
    }
    nodes {
      id
      name
      status
    }
  }
`);

/** The parameter of the page's address with the searched name. */
const parameterName = 'supplier';

/** The searched name, for the page's query. */
export const searchedSupplier = ({ address }: MemberVisit): string | null => address.searchParams.get(parameterName);

interface FindProps {
  /** The suppliers in the forms below. */
  readonly of:
    | { readonly nodes: readonly object[]; readonly pageInfo: { readonly hasNextPage: boolean } }
    | null
    | undefined;
}

/** Forms list a hundred suppliers at most. Where there are more, this finds the others by name. */
export function FindSupplier({ of: suppliers }: FindProps) {
  const visit = useMemberVisit();
  if (!suppliers) return null;
  const listsAllSuppliers = !suppliers.pageInfo.hasNextPage && !searchedSupplier(visit);
  if (listsAllSuppliers) return null;
  return <Search found={suppliers.nodes.length} name={parameterName} label={visit.t('people.suppliers.search')} />;
}

interface WithSearchProps extends FindProps, WithChildren {
  /** The forms in which a supplier is chosen. By default, these are all forms among the children. */
  readonly forms?: readonly Mutation[];
}

/** Puts `FindSupplier` above the forms among its children, whether they stand on the page or are opened from a menu. */
export function WithSupplierSearch({ of: suppliers, forms, children }: WithSearchProps) {
  const searchFor = (mutation: Mutation) => (!forms || forms.includes(mutation)) && <FindSupplier of={suppliers} />;
  return <AboveForm.Provider value={searchFor}>{children}</AboveForm.Provider>;
}
