// Limits an export to what an auditor may see.
import { isWithin, type Permit } from '@jointly/domain';
import { ifSet, parseStreamId, type ResultFact, type StoredEvent, type StreamId } from '@jointly/kernel';
import { hideEntry, type Entry } from '../entry';

/**
 * The categories of streams about parties, such as people and enterprises. They contain no quantities and no prices.
 */
const partyCategories = new Set(
  'association auditPermit cluster enterprise identity legalIdentity log network person platform supplier'.split(' '),
);

/** Whether the stream is about people, roles and rights. Everybody's rights follow from these streams. */
export const isOfParties = (stream: StreamId): boolean => partyCategories.has(parseStreamId(stream).category);

/** Whether the stream has the permits, the operators or the restores. No export can be checked without all of it. */
const isAlwaysShown = (stream: StreamId): boolean => /^(association|log|platform)-/.test(stream);

/** What a permit allows to see: some joint actions or all, in a period. */
export interface VisibleScope extends Omit<Permit['scope'], 'purpose'> {
  /** The events that `coversLateEntries` adds, by their ids, once they were looked up in the log. */
  readonly lateEvents?: ReadonlyMap<string, LateEvent>;
}

/** An event that was recorded after a period, and belongs to it. */
export interface LateEvent {
  readonly sequence: number;
  /** What it means for the period's results. A reader uses this only if hidden events leave its stream's state unknown. */
  readonly facts: readonly ResultFact[];
}

/** Whether the permit covers the event although it was recorded after the permit's period. */
export const isCoveredLate = (event: Pick<StoredEvent, 'eventId' | 'stream' | 'data'>, scope: VisibleScope): boolean =>
  scope.lateEvents?.has(event.eventId) === true && isOfNamedActions(event, scope);

/** Whether the event is about people, roles and rights, or about a joint action that the permit names. */
export function isOfNamedActions(
  { stream, data }: Pick<StoredEvent, 'stream' | 'data'>,
  { actions }: VisibleScope,
): boolean {
  if (!actions || isOfParties(stream)) return true;
  return listPermitIds({ stream, data }).some((id) => actions.includes(id));
}

/**
 * Lists the ids by which a permit can name an event: the id of its stream, and the id of a joint action in its data.
 */
export function listPermitIds({ stream, data }: Pick<StoredEvent, 'stream' | 'data'>): string[] {
  const { action } = data as { readonly action?: { readonly id: string } };
  return [parseStreamId(stream).id, ...(action ? [action.id] : [])];
}

/**
 * Whether a permit shows an event. Events about parties are also shown from before the permit's period, since people's
 * rights during the period follow from them.
 */
export function isShownUnder(scope: VisibleScope, event: Pick<StoredEvent, 'stream' | 'data' | 'recordedAt'>): boolean {
  const { stream, recordedAt } = event;
  const period = isOfParties(stream) ? ifSet({ end: scope.end }) : scope;
  return isAlwaysShown(stream) || (isOfNamedActions(event, scope) && isWithin(period, recordedAt));
}

export const isInScope = (event: StoredEvent, scope: VisibleScope): boolean =>
  isShownUnder(scope, event) || isCoveredLate(event, scope);

/** Hides an entry unless the permit shows it. A hidden entry keeps only its stream, its revision and its time. */
export const limitToScope = (entry: Entry, scope: VisibleScope): Entry =>
  !entry.event || isInScope(entry.event, scope) ? entry : hideEntry(entry);
