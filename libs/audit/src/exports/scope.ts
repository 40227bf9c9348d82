// Limits an export to what an auditor may see.
import { isWithin, type Permit } from '@jointly/domain';
import { parseStreamId, type StoredEvent, type StreamId } from '@jointly/kernel';
import { hideEntry, type Entry } from '../entry';

/** These streams contain no quantities and no prices. */
const partyCategories = new Set(
  'association auditPermit cluster enterprise identity legalIdentity log network person platform supplier'.split(' '),
);

/**
 * Whether the stream is about people, roles and rights. Everybody's rights follow from these streams, so no export
 * hides them.
 */
export const isOfParties = (stream: StreamId): boolean => partyCategories.has(parseStreamId(stream).category);

/** What a permit allows to see: some joint actions or all, in a period. */
export type VisibleScope = Pick<Permit['scope'], 'actions' | 'start' | 'end'>;

/** Whether the event is about people, roles and rights, or about a joint action that the permit names. */
export function isOfNamedActions(
  { stream, data }: Pick<StoredEvent, 'stream' | 'data'>,
  { actions }: VisibleScope,
): boolean {
  if (!actions || isOfParties(stream)) return true;
  return actionsOf({ stream, data }).some((id) => actions.includes(id));
}

/** The ids by which a permit can name an event: that of its stream, and that of the joint action in its data. */
export function actionsOf({ stream, data }: Pick<StoredEvent, 'stream' | 'data'>): string[] {
  const { action } = data as { readonly action?: { readonly id: string } };
  return [parseStreamId(stream).id, ...(action ? [action.id] : [])];
}

/**
 * Reduces an event to what a permit allows: it shows the parties, and the events of the permitted joint actions in the
 * permitted period. Of other events it shows only the `place`: the stream, the revision and the time.
 */
export function limitToScope(entry: Entry, scope: VisibleScope): Entry {
  const { event, place } = entry;
  if (!event || isOfParties(place.stream)) return entry;
  return isOfNamedActions(event, scope) && isWithin(scope, place.recordedAt) ? entry : hideEntry(entry);
}
