// Works out which pages and steps the viewer may use, and where they are.
import { uniqBy } from 'es-toolkit';
import { hasLimitedPermit } from '../../components/shell/sections';
import type { Books } from '../../parts/joint-actions/books';
import { folders } from '../../parts/joint-actions/folders';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import { destinations, type Destination } from './destinations';

interface Offer {
  readonly title: string;
  readonly synonyms: string;
  readonly href: string;
  readonly note?: string;
}

/** A link without a firm shows the page to the viewer as an officer. */
const noFirm = undefined;

/** @param owner names the firm or the consortium for which the step is taken */
const describe = ({ t }: MemberVisit, { name, pick, form }: Destination, link: string, owner?: string): Offer => ({
  title: t(`search.to.${name}`),
  synonyms: t(`search.words.${name}`),
  href: form ? `${link}${link.includes('?') ? '&' : '?'}form=${form}` : link,
  note: joinWithDots(owner, pick && t(`search.pick.${pick}`)),
});

const picksJointAction = ({ path }: Destination): boolean => Object.values<string>(folders).includes(path);

/** A step in a joint action needs a list that the viewer may see, with something on it to pick. */
function hasList({ sections }: MemberVisit, destination: Destination): boolean {
  if (!picksJointAction(destination)) return true;
  return Boolean(sections?.some(({ page, isUnused }) => page === destination.path && !isUnused));
}

function offerByRole(visit: MemberVisit, destination: Destination): Offer[] {
  const roles: readonly string[] = visit.who.me?.roles ?? [];
  const isFullAuditor = roles.includes('AUDITOR') && !hasLimitedPermit(visit);
  const viewerIs = [...roles, 'ANYBODY', isFullAuditor && 'FULL_AUDITOR'];
  if (!destination.users.some((user) => viewerIs.includes(user))) return [];
  return [describe(visit, destination, visit.linkAs(noFirm, destination.path))];
}

function offerToMember(visit: MemberVisit, destination: Destination): Offer[] {
  const firm = visit.firm ?? visit.who.me?.enterprises[0];
  if (!firm || !destination.users.includes('MEMBER')) return [];
  const link = visit.linkAs(firm.id, destination.path.replace('{firm}', firm.id));
  return [describe(visit, destination, link, visit.format.name(firm))];
}

/** A step with something to pick begins at a list that the consortia share with the association. */
function offerInConsortia(visit: MemberVisit, destination: Destination, books: Books): Offer[] {
  const { path, users, isInEachBook } = destination;
  const ownBooks = books.filter(
    ({ phase, viewerRoles }) => phase === 'ACTIVE' && viewerRoles.some((role) => users.includes(role)),
  );
  const [section = '', ...rest] = path.split('/');
  if (isInEachBook)
    return ownBooks.map(({ id, title }) =>
      describe(visit, destination, visit.linkAs(noFirm, section, id, ...rest), title),
    );
  const isShared = picksJointAction(destination);
  return isShared && ownBooks.length > 0 ? [describe(visit, destination, visit.linkAs(noFirm, path))] : [];
}

export function listOffers(visit: MemberVisit, books: Books): Offer[] {
  const { t, sections = [], linkTo } = visit;
  const pages = sections.map(({ page }) => ({
    title: t(`navigation.to.${page}`),
    synonyms: t(`search.sectionWords.${page}`),
    href: linkTo(page),
  }));
  const steps = destinations
    .filter((destination) => hasList(visit, destination))
    .flatMap((destination) => [
      ...offerByRole(visit, destination),
      ...offerToMember(visit, destination),
      ...offerInConsortia(visit, destination, books),
    ]);
  return uniqBy([...pages, ...steps], ({ title, href }) => `${title} ${href}`);
}
