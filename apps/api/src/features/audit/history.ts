import { uniq } from 'es-toolkit';
import type { VisibleScope } from '@jointly/audit';
import {
  associationStream,
  describeEvent,
  describeRules,
  isAboutRules,
  isWithin,
  type ActiveAssociation,
  type NameOf,
} from '@jointly/domain';
import { systemActor } from '@jointly/kernel';
import type { HistoryEntry } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { eventAt, type NumberedEvent } from '../../core/queries/event-at';
import { eventNumbered, isCovered } from './log-entries';

/**
 * Events by their numbers, each with its actor, their right to act, its cause and its consequences. What an auditor's
 * permit does not cover is not described.
 */
export async function entriesAt(
  sequences: readonly number[],
  visibleScope: VisibleScope,
  models: ReadModels,
): Promise<HistoryEntry[]> {
  const { association } = models;
  const events = sequences.map((sequence) => eventAt(sequence, models));
  const causes = await loadLinkedEvents(
    'EVENT',
    events.map(({ event }) => event.metadata.causationId),
    models,
  );
  const effects = await loadLinkedEvents(
    'CAUSE',
    events.map(({ event }) => event.eventId),
    models,
  );
  const nameOf = await loadPartyNames([...events, ...causes.values(), ...effects.values()].flat(), models);
  const rules =
    events.some(({ event }) => isAboutRules(event)) &&
    (await models.load<ActiveAssociation>(associationStream(association)));
  const ruleDetails = ({ event }: NumberedEvent): string =>
    rules && isAboutRules(event) ? ` ${describeRules(event, rules.state)}` : '';
  const describeLinked = ({ event }: NumberedEvent): string =>
    isCovered(event, visibleScope) ? describeEvent(event, nameOf) : 'This is outside your permit.';
  // A withdrawn commitment may have been replaced at once.
  const nextIfWithdrawn = (sequence: number, { type }: NumberedEvent['event']) =>
    type === 'CommitmentWithdrawn' ? eventNumbered(sequence + 1, models) : undefined;
  return events.map(({ sequence, event }) => {
    const { eventId: id, type, recordedAt, occurredAt, metadata } = event;
    // Pages are sorted by `since`.
    const place = { id, since: sequence, sequence, recordedAt };
    if (!isWithin(visibleScope, recordedAt)) return { ...outsidePermit, ...place };
    const { actor, command = null, authority, causationId } = metadata;
    // An event that follows from a deadline names itself as its cause.
    const cause = causationId === id ? undefined : causes.get(causationId)?.[0];
    return {
      ...place,
      type,
      occurredAt,
      command,
      says: describeEvent(event, nameOf, nextIfWithdrawn(sequence, event)) + ruleDetails({ sequence, event }),
      actorId: actor === systemActor ? null : actor,
      reliedOn: authority.map(({ stream, revision }) => `${stream} up to ${revision}`),
      cause: cause ? describeLinked(cause) : null,
      effects: (effects.get(id) ?? []).filter(({ event: { eventId } }) => eventId !== id).map(describeLinked),
    };
  });
}

/** Of events outside the period of an auditor's permit, only the place is shown. */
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

/** The events with these ids ("EVENT"), or the events that they caused ("CAUSE"), by these ids. */
async function loadLinkedEvents(
  as: 'EVENT' | 'CAUSE',
  ids: readonly string[],
  models: ReadModels,
): Promise<Map<string, NumberedEvent[]>> {
  const found = new Map<string, NumberedEvent[]>();
  for (const { id, sequence } of await models.history.mentions(as, ids))
    found.set(id, [...(found.get(id) ?? []), eventAt(sequence, models)]);
  return found;
}

/** Names for a history. An erased person or enterprise is shown by its id. */
async function loadPartyNames(events: readonly NumberedEvent[], models: ReadModels): Promise<NameOf> {
  const { directory } = models;
  const ids = uniq(
    events.flatMap(({ event }) => JSON.stringify(event).match(/\b(enterprise|person|supplier)_\w+/g) ?? []),
  );
  const known = await Promise.all([
    directory.enterprisesById(ids),
    directory.personsById(ids),
    directory.suppliersById(ids),
  ]);
  const names = new Map(known.flat().map(({ id, name: sealedName }) => [id, models.name(sealedName)] as const));
  return (id) => names.get(id) ?? id;
}
