import type { PageContent } from './frame';
import { isCoordinator, type MemberVisit } from './visit';

/** A page of an association for a person who is signed in. It is found by the first part of its path. */
export type Page = (
  visit: MemberVisit,
  ...path: string[]
) => PageContent | undefined | Promise<PageContent | undefined>;

/**
 * Chooses a page by the next part of the path, and gives it the rest. `''` names the page for a path that ends here.
 * @param otherwise gets the whole path if no page has that name
 */
export const route =
  (pages: Readonly<Record<string, Page>>, otherwise?: Page): Page =>
  async (visit, ...path) => {
    const [name = '', ...rest] = path;
    const page = Object.hasOwn(pages, name) ? pages[name] : undefined;
    return page ? page(visit, ...rest) : otherwise?.(visit, ...path);
  };

/** A page about the thing that the next part of the path names. Without that part there is no page. */
export const needsId =
  (page: Page): Page =>
  async (visit, ...path) =>
    path.length > 0 ? page(visit, ...path) : undefined;

/**
 * Restricts a page about a consortium's accounts (its book) to its chair and manager, who count as coordinators there.
 * A page about the association's own accounts is not restricted.
 */
export const forOfficersOfBook =
  (page: Page): Page =>
  (visit, ...path) => {
    const isAboutConsortium = Boolean(visit.book);
    if (isAboutConsortium && !isCoordinator(visit)) return undefined;
    return page(visit, ...path);
  };

/** A page that only coordinators have. */
export const forCoordinators =
  (page: Page): Page =>
  (visit, ...path) =>
    isCoordinator(visit) ? page(visit, ...path) : undefined;
