// Keys by which the states of figures are stored and combined.
import type { ActionRef } from '@jointly/kernel';

/** The key of a joint action, or of the part of it that a fact is about, such as one booking. */
export const actionKey = ({ id, part }: ActionRef): string => (part === undefined ? id : `${id}.${part}`);

/** Whether the joint action was recorded after it had happened. */
export const isRecorded = ({ kind }: Pick<ActionRef, 'kind'>): boolean => kind === 'recordedAction';

/**
 * A state whose keys begin with the joint action and the enterprise: "<action>/<enterprise>". The entries of different
 * enterprises or actions never share a key, so they can be stored separately and merged later.
 */
export type ByParty<Entry> = Readonly<Record<string, Entry>>;

/** Combines states that have no key in common, such as those of members, into the state of an association. */
export function mergeStates<Entry>(states: Iterable<ByParty<Entry>>): ByParty<Entry> {
  const merged: Record<string, Entry> = {};
  for (const state of states) Object.assign(merged, state);
  return merged;
}
