// Joining a duplicate is one event, and takes back its invitations to all joint actions.
import type { ActionRef, EnterpriseId, Fact } from '@jointly/kernel';

export interface Invitations {
  /** Null once the enterprise has answered one. It has a history then, and can't be joined to another entry. */
  readonly actions: readonly ActionRef[] | null;
}

interface InvitationsByEnterprise {
  get(enterprise: EnterpriseId): Invitations | undefined;
  put(enterprise: EnterpriseId, invitations: Invitations): unknown;
}

/** Notes invitations, and repeats the fact about a duplicate for each action that it was invited to. Others stay as they are. */
export function spreadOverInvitations(fact: Fact, invitations: InvitationsByEnterprise): Fact[] {
  if (fact.fact !== 'invited' && fact.fact !== 'responded' && fact.fact !== 'duplicate') return [fact];
  const { actions } = invitations.get(fact.enterprise) ?? { actions: [] };
  if (actions === null) return [fact];
  if (fact.fact === 'duplicate')
    return [fact, ...actions.map((action) => ({ ...fact, id: `${fact.id}/${action.id}`, action }))];
  invitations.put(fact.enterprise, { actions: fact.fact === 'invited' ? [...actions, fact.action] : null });
  return [fact];
}
