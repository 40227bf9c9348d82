import { maySend } from '../../api/mutations';
import type { Firm, MemberVisit } from '../../visit';
import { loadDismissButton } from '../tasks/dismissal';
import type { Funded } from './query';

/**
 * Returns the button "Not this time", with which a member dismisses the invitation to pledge money for a joint action.
 * It is null if the member can't pledge, or has answered already.
 */
export async function offerToDecline(visit: MemberVisit, firm: Firm | undefined, action: Funded) {
  const funding = action.fundings.at(-1);
  if (!firm || !funding || !maySend(action, 'pledge')) return null;
  const hasAnswered = funding.pledges.some(({ enterprise }) => enterprise?.id === firm.id);
  return hasAnswered ? null : loadDismissButton(visit, firm, funding.id, 'invitation');
}
