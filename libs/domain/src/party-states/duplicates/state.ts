// An enterprise or a person can be entered twice by mistake. Two officers then join the second entry, the duplicate, to
// the first. This file has the part of the duplicate's state that records the join.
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

/** Maps all four event types of a join to the same value, to be spread into a table that is keyed by event type. */
export const forJoinEvents = <Value>(value: Value): Record<JoinEvent['type'], Value> => ({
  JoinProposed: value,
  EntriesJoined: value,
  JoinRejected: value,
  EntriesSeparated: value,
});

export const joinFolds = forJoinEvents(withJoin);
