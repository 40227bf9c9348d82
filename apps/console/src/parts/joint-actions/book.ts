// Whose book a page is about. A consortium's officers use the same pages as the association's, with their rights there.
import type { Translate } from '@jointly/languages';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { BookOwner, MemberVisit } from '../../visit';

const document = graphql(`
  query BookOwner($id: ID!) {
    consortium(id: $id) {
      id
      title
      viewerRoles
      enterprise {
        id
      }
      officers {
        office
        person {
          id
          name
        }
      }
    }
  }
`);

const kinds = ['purchases', 'rounds', 'equipment', 'sales', 'campaigns'];

/** The pages of a kind that are about no single joint action. In a consortium's book, its id stands before their name. */
const pagesOfBook = ['new', 'import', 'prices', 'compare'];

/** The id of whatever belongs to a consortium ends in the consortium's id. */
export const consortiumOf = (id: string): string | undefined => /(?:^|_)(consortium_\w{1,60})$/.exec(id)?.[1];

const namesBook = ([kind = '', id = '', page = '']: readonly string[]): boolean =>
  kinds.includes(kind) && id === consortiumOf(id) && pagesOfBook.includes(page);

/** `/purchases/<consortium>/new` is the page `/purchases/new`. */
export const withoutBook = (path: readonly string[]): readonly string[] =>
  namesBook(path) ? path.filter((_part, place) => place !== 1) : path;

/** The visit with the consortium that the address names, by its own id or by that of one of its joint actions. */
export function withBookOfPage(visit: MemberVisit, [page = '', ...rest]: readonly string[]): Promise<MemberVisit> {
  const { searchParams } = visit.address;
  const ofInvoices = page === 'invoices' ? [...rest, searchParams.get('action'), searchParams.get('book')] : [];
  const ids = kinds.includes(page) || page === 'edit' ? rest.slice(0, 1) : ofInvoices;
  return withBook(visit, ids.map((id) => consortiumOf(id ?? '')).find(Boolean));
}

/** The visit with the person's rights in this consortium's book. Without a consortium, it stays as it is. */
export async function withBook(visit: MemberVisit, consortiumId: string | undefined): Promise<MemberVisit> {
  const book = consortiumId && (await loadOwner(visit, consortiumId));
  if (!book) return visit;
  const { linkTo, ...others } = visit.firm && visit.firm.id === book.enterpriseId ? asOfficer(visit) : visit;
  const inBook = ([kind = '', ...rest]: string[]) =>
    namesBook([kind, book.id, ...rest]) ? [kind, book.id, ...rest] : undefined;
  return { ...others, book, t: speakingOfConsortium(visit.t), linkTo: (...path) => linkTo(...(inBook(path) ?? path)) };
}

/** A text that says what the association pays or keeps has a twin, `inConsortium.<key>`, for a consortium's book. */
export function speakingOfConsortium(t: Translate): Translate {
  const twin: Translate['optional'] = (key, values) => t.optional(`inConsortium.${key}`, values);
  const optional: Translate['optional'] = (key, values) => twin(key, values) ?? t.optional(key, values);
  return Object.assign((...text: Parameters<Translate>) => twin(...text) ?? t(...text), t, { optional });
}

/** Whoever acts for the consortium itself is its officer here, and no member. */
function asOfficer(visit: MemberVisit): MemberVisit {
  const address = new URL(visit.address);
  address.searchParams.delete('for');
  return { ...visit, address, firm: undefined, linkTo: (...path) => visit.linkAs(undefined, ...path) };
}

async function loadOwner({ query }: MemberVisit, id: string): Promise<BookOwner | undefined> {
  const data = await query(document, { id });
  const found = unlessWithheld(() => data.consortium);
  if (!found) return undefined;
  const officers = unlessWithheld(() => found.officers) ?? [];
  return {
    id,
    title: found.title,
    enterpriseId: unlessWithheld(() => found.enterprise?.id),
    roles: found.viewerRoles,
    officers: officers.flatMap(({ office, person }) => (person ? [{ ...person, office }] : [])),
  };
}

/** For a form whose mutation takes `book`. */
export const bookValue = ({ book }: MemberVisit): Record<string, string> => (book ? { book: book.id } : {});
