// Works out whose book (set of accounts) a page is about: the association's or a consortium's. A consortium's officers
// use the same pages as the association's, with the rights that they have in the consortium.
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

/** The pages that are about no single joint action. For a consortium, their path is `<kind>/<consortium>/<page>`. */
const pagesOfBook = ['new', 'import', 'prices', 'compare'];

/** Extracts the consortium's id from an id. The id of anything that belongs to a consortium ends in that id. */
export const findConsortiumId = (id: string): string | undefined => /(?:^|_)(consortium_\w{1,60})$/.exec(id)?.[1];

/** Whether a path has the form `<kind>/<consortium>/<page>`, such as `purchases/consortium_1/new`. */
const namesBook = ([kind = '', id = '', page = '']: readonly string[]): boolean =>
  kinds.includes(kind) && id === findConsortiumId(id) && pagesOfBook.includes(page);

/** Removes the consortium's id from a path: `purchases/<consortium>/new` becomes `purchases/new`. */
export function withoutBook(path: readonly string[]): readonly string[] {
  const indexOfConsortiumId = 1;
  return namesBook(path) ? path.filter((_part, index) => index !== indexOfConsortiumId) : path;
}

/** Lists the parts of the address that can be the id of a consortium, or of something that belongs to one. */
function listIdsInAddress({ searchParams }: URL, [page = '', ...rest]: readonly string[]): (string | null)[] {
  if (kinds.includes(page) || page === 'edit') return rest.slice(0, 1);
  if (page === 'invoices') return [...rest, searchParams.get('action'), searchParams.get('book')];
  return [];
}

/** The visit with the consortium that the address names, by its own id or by that of one of its joint actions. */
export function withBookOfPage(visit: MemberVisit, path: readonly string[]): Promise<MemberVisit> {
  const consortiumIds = listIdsInAddress(visit.address, path).map((id) => findConsortiumId(id ?? ''));
  const firstConsortiumId = consortiumIds.find((id) => id !== undefined);
  return withBook(visit, firstConsortiumId);
}

/** The visit with the person's rights in this consortium's book. Without a consortium, it stays as it is. */
export async function withBook(visit: MemberVisit, consortiumId: string | undefined): Promise<MemberVisit> {
  const book = consortiumId && (await loadOwner(visit, consortiumId));
  if (!book) return visit;
  const actsForConsortium = visit.firm && visit.firm.id === book.enterpriseId;
  const viewer = actsForConsortium ? asOfficer(visit) : visit;
  // Links to pages such as `purchases/new` stay within the consortium's book.
  const linkTo = (...path: string[]): string => {
    const [kind = '', ...rest] = path;
    const pathInBook = [kind, book.id, ...rest];
    return namesBook(pathInBook) ? viewer.linkTo(...pathInBook) : viewer.linkTo(...path);
  };
  return { ...viewer, book, t: speakingOfConsortium(visit.t), linkTo };
}

/**
 * Returns a translator for a consortium's pages. It prefers the text `inConsortium.<key>` to the text `<key>`. Such
 * variants exist for the texts that say what the association pays or keeps.
 */
export function speakingOfConsortium(t: Translate): Translate {
  const findVariant: Translate['optional'] = (key, values) => t.optional(`inConsortium.${key}`, values);
  const optional: Translate['optional'] = (key, values) => findVariant(key, values) ?? t.optional(key, values);
  const translate = (...[key, values]: Parameters<Translate>) => findVariant(key, values) ?? t(key, values);
  // A translator is a function with methods. The new function gets all methods of `t`, with its own `optional`.
  return Object.assign(translate, t, { optional });
}

/** Removes the firm from a visit. A person who acts for the consortium itself sees its pages as an officer. */
function asOfficer(visit: MemberVisit): MemberVisit {
  const address = new URL(visit.address);
  address.searchParams.delete('for');
  const noFirm = undefined;
  return { ...visit, address, firm: noFirm, linkTo: (...path) => visit.linkAs(noFirm, ...path) };
}

async function loadOwner({ query }: MemberVisit, id: string): Promise<BookOwner | undefined> {
  const data = await query(document, { id });
  const consortium = unlessWithheld(() => data.consortium);
  if (!consortium) return undefined;
  const officers = unlessWithheld(() => consortium.officers) ?? [];
  return {
    id,
    title: consortium.title,
    enterpriseId: unlessWithheld(() => consortium.enterprise?.id),
    roles: consortium.viewerRoles,
    officers: officers.flatMap(({ office, person }) => (person ? [{ ...person, office }] : [])),
  };
}

/** Returns the value of a form's input `book`: the consortium's id, or nothing for the association's own book. */
export const bookValue = ({ book }: MemberVisit): Record<string, string> => (book ? { book: book.id } : {});
