// A "change" is a command that waits for a second person. The reason for rejecting it may name people. So it is
// encrypted with the key of a "subject", and is erased together with that subject.
import { optional, type AnyCommandDefinition, type Command, type JsonObject } from '@jointly/kernel';
import { requireWaitingChange, type HasChanges } from '../framework/proposed-changes';
import { objectSchema, reasonSchema } from '../framework/schemas';
import type { AssociationLookups, MemberLookups } from './parties';

type Lookups = AssociationLookups & Partial<MemberLookups>;

/** Returns the member's id if it takes back its own request. `said` is the input of that request. */
function findWithdrawingMember({ actor, data }: Command, action: HasChanges, { enterprise }: Lookups) {
  const { by, said } = requireWaitingChange(action, data['changeId'] as string);
  return by === actor && enterprise?.state.status === 'REGISTERED' ? said['enterpriseId'] : undefined;
}

/**
 * Lets the rejection of a change say what is wrong, so that the proposer can correct it.
 * @param idField names the id of the joint action in its state. An officer's reason is sealed with that action's key.
 */
export const keepingReason = (reject: AnyCommandDefinition, idField: string): AnyCommandDefinition => ({
  ...reject,
  input: objectSchema({ ...reject.input.properties, reason: optional(reasonSchema, 'What is wrong.') }),
  decide(command: Command, action: JsonObject, known: Lookups) {
    const { data } = command;
    const subject = 'reason' in data && { subjectId: findWithdrawingMember(command, action, known) ?? action[idField] };
    return reject.decide({ ...command, data: { ...data, ...subject } }, action, known);
  },
});
