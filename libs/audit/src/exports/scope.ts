// Limits an export to what an auditor may see.
import { isWithin, type Permit } from '@jointly/domain';
import { ifSet, parseStreamId, type StoredEvent, type StreamId } from '@jointly/kernel';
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
export type VisibleScope = Pick<Permit['scope'], 'actions' | 'start' | 'end'>;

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

/** Hides an entry unless the permit shows it. A hidden entry keeps only its stream, its revision and its time. */
export const limitToScope = (entry: Entry, scope: VisibleScope): Entry =>
  !entry.event || isShownUnder(scope, entry.event) ? entry : hideEntry(entry);
