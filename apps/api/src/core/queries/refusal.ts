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

/** Builds the command that a person would send at the time `now`. It is only checked, and never sent. */
export const draftCommand = (
  { type }: AnyCommandDefinition,
  data: object,
  { association, person: actor }: Who,
  now: Instant,
): Command => ({ type, association, actor, now, occurredAt: now, data }) as Command;

/** Returns the refusal that the sender would get in `state` at the time `due`; undefined if the command is possible. */
export const refusalInState = (
  definition: AnyCommandDefinition,
  data: object,
  sender: Who,
  { load }: ReadModels,
  { due, state }: FutureState,
): Promise<Refusal | undefined> =>
  foreseenRefusal(definition, draftCommand(definition, data, sender, due), state, load);

/** Returns the refusal that the sender would get now; undefined if the command is possible. */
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
