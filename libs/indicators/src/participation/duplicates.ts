// An enterprise that was registered twice can be joined to its other entry. That is one event, but it takes back the
// duplicate's invitations to all joint actions. So the invitations of each enterprise are remembered here.
import type { ActionRef, EnterpriseId, Fact } from '@jointly/kernel';

export interface Invitations {
  /**
   * The joint actions that the enterprise was invited to. It is null once the enterprise has answered an invitation,
   * since it then has a history and can't be joined to another entry.
   */
  readonly actions: readonly ActionRef[] | null;
}

const afterAnswering: Invitations = { actions: null };

interface InvitationsByEnterprise {
  get(enterprise: EnterpriseId): Invitations | undefined;
  put(enterprise: EnterpriseId, invitations: Invitations): unknown;
}

/**
 * Returns the facts to fold in place of `fact`. A fact about a duplicate is repeated for each joint action that the
 * duplicate was invited to. Every other fact is returned alone. Invitations and answers are noted in `invitations`.
 */
export function spreadOverInvitations(fact: Fact, invitations: InvitationsByEnterprise): Fact[] {
  if (fact.fact !== 'invited' && fact.fact !== 'responded' && fact.fact !== 'duplicate') return [fact];
  const { actions } = invitations.get(fact.enterprise) ?? { actions: [] };
  const hasAnswered = actions === null;
  if (hasAnswered) return [fact];
  if (fact.fact === 'duplicate') {
    const copies = actions.map((action) => ({ ...fact, id: `${fact.id}/${action.id}`, action }));
    return [fact, ...copies];
  }
  if (fact.fact === 'invited') invitations.put(fact.enterprise, { actions: [...actions, fact.action] });
  if (fact.fact === 'responded') invitations.put(fact.enterprise, afterAnswering);
  return [fact];
}
