// A joint action is in the book (set of accounts) of the association or of a consortium. The lists of joint actions use
// this file to name that consortium, and to offer buttons that start a joint action in each book.
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { AddButton, MenuLink } from '../../components';
import { uses } from '../../components/shell/sections';
import { isClosed, isStaff, type MemberVisit, type Visit } from '../../visit';
import { findConsortiumId } from './book';

const document = graphql(`
  query BookOwners($after: String) {
    consortia(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        viewerRoles
      }
    }
  }
`);

/** Loads all consortia, each of which keeps a book of its own. */
export const loadBooks = async (visit: MemberVisit) =>
  uses(visit, 'consortia')
    ? loadAll(async (after) => {
        const data = await visit.query(document, { after });
        return unlessWithheld(() => data.consortia);
      })
    : [];

export type Books = Awaited<ReturnType<typeof loadBooks>>;

const findOwner = (books: Books, actionId: string) => books.find(({ id }) => id === findConsortiumId(actionId));

/** Returns a note that names the consortium of a joint action, or undefined if it is the association's own. */
export function whoseBook({ t }: Visit, books: Books, actionId: string): string | undefined {
  const owner = findOwner(books, actionId);
  return owner && t('book.of', { name: owner.title });
}

/** Whether the viewer sees this joint action as an officer, of the association or of the consortium that owns it. */
export const seesAsOfficer = (visit: MemberVisit, books: Books, actionId: string): boolean =>
  isStaff(visit) || Boolean(findOwner(books, actionId)?.viewerRoles.length);

/** Whether the viewer can start joint actions in this consortium's name. */
export const mayStartIn = ({ phase, viewerRoles }: Pick<Books[number], 'phase' | 'viewerRoles'>): boolean =>
  phase === 'ACTIVE' && viewerRoles.includes('COORDINATOR');

/** The first page of each kind, and the text of the button that leads there. */
export const starts = {
  purchases: { page: 'new', text: 'jointActions.start.purchases' },
  rounds: { page: 'prices', text: 'book.newRound' },
  equipment: { page: 'new', text: 'equipment.add' },
  sales: { page: 'new', text: 'jointActions.start.sales' },
  campaigns: { page: 'new', text: 'jointActions.start.campaigns' },
} as const;

/**
 * Returns the buttons that start a joint action, or false if there are none. The association gets a button if
 * `mayStartInAssociation`, and so does each active consortium that the viewer coordinates.
 */
export function startButtons(
  visit: MemberVisit,
  kind: keyof typeof starts | 'consortia',
  books: Books,
  mayStartInAssociation: boolean,
) {
  const { t, linkTo, linkAs } = visit;
  const { page, text } =
    kind === 'consortia' ? ({ page: 'new', text: 'jointActions.start.consortia' } as const) : starts[kind];
  const associationLinks = mayStartInAssociation ? [{ href: linkTo(kind, page), label: t(text) }] : [];
  // The viewer starts a consortium's joint action as its officer, and not for a member firm.
  const noFirm = undefined;
  const consortiumLinks = books.filter(mayStartIn).map(({ id, title }) => ({
    href: linkAs(noFirm, kind, id, page),
    label: t('book.startFor', { action: t(text), name: title }),
  }));
  const links = [...associationLinks, ...consortiumLinks];
  if (links.length === 0 || isClosed(visit)) return false;
  // With many consortia, the later links go into the page's menu.
  const mostButtons = 3;
  return links.map(({ href, label }, index) =>
    index < mostButtons ? (
      <AddButton href={href} look="primary">
        {label}
      </AddButton>
    ) : (
      <MenuLink href={href} label={label} />
    ),
  );
}
