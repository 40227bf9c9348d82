import type { Page } from '../../page';
import { firmShown } from '../../visit';
import { memberHome } from './member';
import { overview } from './overview';

/** The home page: a member's own, or the association's for its officers. */
export const home: Page = (visit) => {
  const firm = firmShown(visit);
  return firm ? memberHome(visit, firm) : overview(visit);
};
