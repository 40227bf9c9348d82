// Finds the commands that wait for a second person's approval, so that no task asks for them again.
import { flatMapAsync } from 'es-toolkit';
import type { HasChanges } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { streamId, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { fieldName } from '../../core/graphql/types/field-name';
import { kindOf } from './kinds';

/** A change is a command that was sent and waits for approval. Its input is in `said`. */
const listChanges = (state: unknown) => Object.values((state as HasChanges).changes ?? {});

/** The mutations that were sent in a joint action and wait for a second person. */
export const listWaitingMutations = (id: string, { association, load }: ReadModels): Promise<string[]> =>
  flatMapAsync(kindOf(id).targets, async ({ aggregate }) => {
    const { state } = await load(streamId(aggregate.category, association, id));
    return listChanges(state).map(({ command }) => fieldName(command));
  });

/** Whether a command of the same type, and with the same ids in its input, waits for a second person already. */
export function isWaiting(definition: AnyCommandDefinition, input: object, state: unknown): boolean {
  const hasSameIds = (waitingInput: JsonObject) =>
    Object.entries(input).every(([field, value]) => !field.endsWith('Id') || waitingInput[field] === value);
  return listChanges(state).some((change) => change.command === definition.type && hasSameIds(change.said));
}
