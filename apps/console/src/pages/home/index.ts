import type { SuggestedForms } from '../../parts/suggestions/opened.query';
import { loadDeviceNotices } from '../../parts/tasks/added-devices';
import { firmShown, type MemberVisit } from '../../visit';
import { memberHome } from './member';
import { overview } from './overview';

/** The home page: a member's own, or the association's for its officers. */
export async function home(visit: MemberVisit, forms: SuggestedForms) {
  const firm = firmShown(visit);
  const page = await (firm ? memberHome(visit, firm, forms) : overview(visit, forms));
  return { ...page, body: [await loadDeviceNotices(visit), page.body] };
}
