// What the state of an enterprise or a person knows of a second entry of it.
import type { PersonId, RecordedEvent } from '@jointly/kernel';
import type { Join, JoinEvent } from './events';

export interface MayBeDuplicate {
  /** The joining that waits for a second person, or is in force. A later proposal replaces one that waits. */
  readonly join?: { readonly terms: Join; readonly by: PersonId; readonly isConfirmed: boolean } | undefined;
}

function withJoin<Entry extends MayBeDuplicate>(entry: Entry, event: RecordedEvent<JoinEvent>): Entry {
  if (event.type === 'JoinRejected' || event.type === 'EntriesSeparated') return { ...entry, join: undefined };
  const isConfirmed = event.type === 'EntriesJoined';
  // `by` names the proposer, also after the confirmation.
  const by = isConfirmed && entry.join ? entry.join.by : event.metadata.actor;
  return { ...entry, join: { terms: event.data, by, isConfirmed } };
}

/** One value for each of these events, for the tables of enterprises and of people. */
export const forJoinEvents = <Value>(value: Value): Record<JoinEvent['type'], Value> => ({
  JoinProposed: value,
  EntriesJoined: value,
  JoinRejected: value,
  EntriesSeparated: value,
});

export const joinFolds = forJoinEvents(withJoin);
