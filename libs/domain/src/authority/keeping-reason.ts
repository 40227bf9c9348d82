import { optional, type AnyCommandDefinition, type Command, type JsonObject } from '@jointly/kernel';
import { objectSchema, reasonSchema } from '../framework/schemas';
import type { AssociationLookups } from './parties';

/**
 * Lets the rejection of a change say what is wrong, so that the proposer can correct it.
 * @param idField names the id of the joint action in its state. The reason is sealed with that action's key.
 */
export const keepingReason = (reject: AnyCommandDefinition, idField: string): AnyCommandDefinition => ({
  ...reject,
  input: objectSchema({ ...reject.input.properties, reason: optional(reasonSchema, 'What is wrong.') }),
  decide({ data, ...command }: Command, action: JsonObject, known: AssociationLookups) {
    const subject = 'reason' in data && { subjectId: action[idField] };
    return reject.decide({ ...command, data: { ...data, ...subject } }, action, known);
  },
});
