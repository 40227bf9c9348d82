// Ending a campaign or cancelling a funding refunds the money that members raised. The proposal lists each member's
// refund for the approver, and the approval is refused if the refunds have changed since.
import { ifSet, type AnyCommandDefinition, type Command, type DomainEvent } from '@jointly/kernel';
import type { HasChanges } from '../framework/proposed-changes';
import { refusal } from '../framework/refusals';
import { describeAccounts, digestOfAccounts } from './own-firm/accounts';
import { tryOut } from './own-firm/gains';
import { billingCommands, lookUpFor, type Known } from './own-firm/trial';

const refundingCommands = new Set(['EndCampaign', 'CancelFunding']);

/** Decides the approval without recording it, and returns what it would post to members' accounts. */
function tryApproval(approve: AnyCommandDefinition, approval: Command, state: HasChanges, known: Known) {
  const decision = approve.decide(approval, state, lookUpFor(approve, approval, state, known));
  return tryOut(approve, approval, state, known, decision);
}

/** Wraps a command, so that its proposal lists the refunds. It finds them by trying the approval of that proposal. */
const withListedRefunds = (definition: AnyCommandDefinition, approve: AnyCommandDefinition): AnyCommandDefinition => ({
  ...definition,
  decide(command: Command, state: HasChanges, known: Known) {
    const withRefunds = (event: DomainEvent): DomainEvent => {
      // A proposal with `ownFirmId` waits because it favours its proposer's firm. It lists the accounts already.
      if (event.type !== 'ChangeProposed' || 'ownFirmId' in event.data) return event;
      // The approval is tried on a state in which the proposal waits. `said` is the input of the proposed command.
      const { changeId, said = {}, reason } = event.data;
      const waitingChange = { command: command.type, said, by: command.actor, at: command.now, id: command.id };
      const stateWithProposal = { ...state, changes: { [changeId as string]: waitingChange } } as HasChanges;
      const approval = { ...command, type: approve.type, data: ifSet({ changeId, said, reason }) };
      const refunds = describeAccounts(tryApproval(approve, approval, stateWithProposal, known));
      return { ...event, data: { ...event.data, ...refunds } };
    };
    const decision = definition.decide(command, state, known);
    return decision.refusal ? decision : { ...decision, events: decision.events.map(withRefunds) };
  },
});

/**
 * Refuses the approval if the refunds differ from those in the proposal, as when a cost was recorded meanwhile. Rules
 * are also run to find out who may approve. The approval then has no id, and this check is skipped.
 */
const refundsAreAsShown = (approve: AnyCommandDefinition) => (approval: Command, state: HasChanges, known: Known) => {
  const shownDigest = state.changes?.[approval.data['changeId'] as string]?.accountsDigest;
  if (!shownDigest) return undefined;
  const isReallySent = Boolean((approval as Partial<Command>).id);
  if (!isReallySent) return undefined;
  const presentDigest = digestOfAccounts(tryApproval(approve, approval, state, known));
  return presentDigest === shownDigest ? undefined : refusal('AMOUNTS_CHANGED');
};

/** Extends a refunding command and its approval. All other commands are returned as they are. */
export function withRefundsShown(definition: AnyCommandDefinition): AnyCommandDefinition {
  const proposedType = definition.type.replace(/^Approve/, '');
  if (!refundingCommands.has(proposedType)) return definition;
  const approve = billingCommands.get(`Approve${proposedType}`);
  if (!approve) return definition;
  if (definition.type === proposedType) return withListedRefunds(definition, approve);
  return { ...definition, policies: [...definition.policies, refundsAreAsShown(approve)] };
}
