// Finds out whether a person could send a command.
import {
  foreseenRefusal,
  type AnyCommandDefinition,
  type Command,
  type FutureState,
  type Instant,
  type Refusal,
} from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../rights/viewer';

export type Who = Pick<Viewer, 'association' | 'person'>;

/** The command that a person would send at a point in time. */
export const draftCommand = (
  { type }: AnyCommandDefinition,
  data: object,
  { association, person: actor }: Who,
  now: Instant,
): Command => ({ type, association, actor, now, occurredAt: now, data }) as Command;

/** The refusal that the person would get in a future state; undefined if the command is possible. */
export const refusalInState = (
  definition: AnyCommandDefinition,
  data: object,
  sender: Who,
  { load }: ReadModels,
  { due, state }: FutureState,
): Promise<Refusal | undefined> =>
  foreseenRefusal(definition, draftCommand(definition, data, sender, due), state, load);

/** The refusal that the person would get now. */
export async function refusalNow(
  definition: AnyCommandDefinition,
  data: object,
  sender: Who,
  models: ReadModels,
): Promise<Refusal | undefined> {
  const now = models.clock.now();
  const { state } = await models.load(definition.stream(draftCommand(definition, data, sender, now)));
  return refusalInState(definition, data, sender, models, { due: now, state });
}
