import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import { firmShown, type MemberVisit } from '../../visit';
import { memberHome } from './member';
import { overview } from './overview';

/** The home page: a member's own, or the association's for its officers. */
export function home(visit: MemberVisit, forms: SuggestedForms) {
  const firm = firmShown(visit);
  return firm ? memberHome(visit, firm, forms) : overview(visit, forms);
}
