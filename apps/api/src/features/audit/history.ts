import type { VisibleScope } from '@jointly/audit';
import { isWithin } from '@jointly/domain';
import { groupBy, systemActor } from '@jointly/kernel';
import { describeEvent, type HistoryEntry } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { eventAt, type NumberedEvent } from '../../core/queries/event-at';
import { findEventByNumber, isCovered, listAuthority, loadSurroundings } from './log-entries';

/**
 * Loads the events with these numbers as entries of a history. Each entry has the actor, the actor's right to act, the
 * event's cause and its consequences. An event outside an auditor's permit is not described.
 */
export async function loadHistoryEntries(
  sequences: readonly number[],
  visibleScope: VisibleScope,
  models: ReadModels,
): Promise<HistoryEntry[]> {
  const events = sequences.map((sequence) => eventAt(sequence, models));
  const causeIds = events.map(({ event }) => event.metadata.causationId);
  const causes = await loadLinkedEvents('EVENT', causeIds, models);
  const eventIds = events.map(({ event }) => event.eventId);
  const effects = await loadLinkedEvents('CAUSE', eventIds, models);

  const eventsToDescribe = [...events, ...causes.values(), ...effects.values()].flat();
  const surroundings = await loadSurroundings(eventsToDescribe, { scope: visibleScope, models });
  const describe = ({ sequence, event }: NumberedEvent): string =>
    describeEvent(event, { ...surroundings, next: () => findEventByNumber(sequence + 1, models) });
  const describeLinked = (linked: NumberedEvent): string =>
    isCovered(linked.event, visibleScope) ? describe(linked) : 'This is outside your permit.';

  return events.map(({ sequence, event }) => {
    const { eventId: id, type, recordedAt, occurredAt, metadata } = event;
    // Pages are sorted by `since`.
    const position = { id, since: sequence, sequence, recordedAt };
    if (!isWithin(visibleScope, recordedAt) && !isCovered(event, visibleScope))
      return { ...outsidePermit, ...position };
    const { actor, command = null, causationId } = metadata;
    // An event that follows from a deadline names itself as its cause.
    const cause = causationId === id ? undefined : causes.get(causationId)?.[0];
    const otherEffects = (effects.get(id) ?? []).filter((effect) => effect.event.eventId !== id);
    return {
      ...position,
      type,
      occurredAt,
      command,
      says: describe({ sequence, event }),
      actorId: actor === systemActor ? null : actor,
      reliedOn: listAuthority(event),
      cause: cause ? describeLinked(cause) : null,
      effects: otherEffects.map(describeLinked),
    };
  });
}

/** Of events outside the period of an auditor's permit, only the position in the log is shown. */
const outsidePermit = {
  type: 'Hidden',
  says: 'This is outside the period of your permit.',
  actorId: null,
  command: null,
  occurredAt: null,
  reliedOn: [],
  cause: null,
  effects: [],
};

/** Maps each id to the event that has this id ("EVENT"), or to the events that this event caused ("CAUSE"). */
async function loadLinkedEvents(as: 'EVENT' | 'CAUSE', ids: readonly string[], models: ReadModels) {
  const mentions = await models.history.mentions(as, ids);
  return groupBy(
    mentions.map(({ id, sequence }) => ({ id, ...eventAt(sequence, models) })),
    ({ id }) => id,
  );
}
