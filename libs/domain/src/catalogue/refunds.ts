// Whoever approves that raised money goes back sees each member's refund, and the approval posts nothing else.
import { ifSet, type AnyCommandDefinition, type Command, type DomainEvent } from '@jointly/kernel';
import type { HasChanges } from '../framework/proposed-changes';
import { refusal } from '../framework/refusals';
import { describeAccounts, digestOfAccounts } from './own-firm/accounts';
import { tryOut } from './own-firm/gains';
import { billingCommands, lookUpFor, type Known } from './own-firm/trial';

const refunding = new Set(['EndCampaign', 'CancelFunding']);

/** What this approval would post to members' accounts. */
function tryApproval(approve: AnyCommandDefinition, approval: Command, state: HasChanges, known: Known) {
  const decision = approve.decide(approval, state, lookUpFor(approve, approval, state, known));
  return tryOut(approve, approval, state, known, decision);
}

const listingRefunds = (definition: AnyCommandDefinition, approve: AnyCommandDefinition): AnyCommandDefinition => ({
  ...definition,
  decide(command: Command, state: HasChanges, known: Known) {
    const withRefunds = (event: DomainEvent): DomainEvent => {
      if (event.type !== 'ChangeProposed' || 'ownFirmId' in event.data) return event;
      const { changeId, said = {}, reason } = event.data;
      const waiting = { command: command.type, said, by: command.actor, at: command.now, id: command.id };
      const proposed = { ...state, changes: { [changeId as string]: waiting } } as HasChanges;
      const approval = { ...command, type: approve.type, data: ifSet({ changeId, said, reason }) };
      return {
        ...event,
        data: { ...event.data, ...describeAccounts(tryApproval(approve, approval, proposed, known)) },
      };
    };
    const decision = definition.decide(command, state, known);
    return decision.refusal ? decision : { ...decision, events: decision.events.map(withRefunds) };
  },
});

/** A cost that is recorded after the request changes the refunds. A form that is not filled in has no id. */
const refundsAreAsShown = (approve: AnyCommandDefinition) => (approval: Command, state: HasChanges, known: Known) => {
  const shown = state.changes?.[approval.data['changeId'] as string]?.accountsDigest;
  if (!shown || !(approval as Partial<Command>).id) return undefined;
  return digestOfAccounts(tryApproval(approve, approval, state, known)) === shown
    ? undefined
    : refusal('AMOUNTS_CHANGED');
};

export function withRefundsShown(definition: AnyCommandDefinition): AnyCommandDefinition {
  const type = definition.type.replace(/^Approve/, '');
  const approve = refunding.has(type) && billingCommands.get(`Approve${type}`);
  if (!approve) return definition;
  if (type === definition.type) return listingRefunds(definition, approve);
  return { ...definition, policies: [...definition.policies, refundsAreAsShown(approve)] };
}
