// Translates events into facts, which the indicators are computed from.
import { LogRestored, NamedError, type Fact, type RecordedEvent, type NewFact, type ResultFact } from '@jointly/kernel';
import { allWithoutFacts } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import { enterpriseFacts } from '../parties/enterprise/facts';
import { kinds } from './kinds';
import { partyEvents } from './party-events';

/**
 * All event types with their translation into facts. Among the parties, only enterprises have facts. A command that
 * waits for a second person has none: they follow from the events of its approval.
 */
export const factTable: Kind['facts'] = {
  ...allWithoutFacts([...partyEvents, LogRestored]),
  ...enterpriseFacts,
  ...(Object.assign({}, ...kinds.map(({ facts }) => facts)) as Kind['facts']),
};

/** Thrown for an event type without a translation into facts. */
export class UntranslatedEvent extends NamedError {
  constructor(type: string) {
    super(`No facts are defined for the event type ${type}.`);
  }
}

/**
 * The facts that follow from an event, given the states of its stream before and after it.
 * @param timeZone the association's, in which the due day of a bill ends.
 * @param reliabilityVersion absent for the present formula
 * @throws UntranslatedEvent
 */
export function translateToFacts(
  stateBefore: unknown,
  event: RecordedEvent,
  stateAfter: unknown,
  timeZone = 'UTC',
  reliabilityVersion?: number,
): readonly NewFact[] {
  const translate = factTable[event.type];
  if (!translate) throw new UntranslatedEvent(event.type);
  return translate(stateBefore as never, event as never, stateAfter as never, timeZone, reliabilityVersion);
}

/** Returns the facts of an event in the form that is stored: each with an id, the association and the event's time. */
export const translateToStoredFacts = (
  stateBefore: unknown,
  event: RecordedEvent,
  stateAfter: unknown,
  timeZone: string | undefined,
  reliabilityVersion?: number,
): Fact[] =>
  translateToFacts(stateBefore, event, stateAfter, timeZone, reliabilityVersion).map((fact, index) => {
    const { association, occurredAt, eventId } = event;
    return { id: `${eventId}.${index}`, association, occurredAt, ...fact };
  });

const resultTable = new Map(kinds.flatMap(({ results = {} }) => Object.entries(results)));

/** Returns the facts of an event for the results of joint actions: who took part, and what a bill is compared with. */
export const translateToResultFacts = (
  stateBefore: unknown,
  event: RecordedEvent,
  stateAfter: unknown,
): readonly ResultFact[] =>
  resultTable.get(event.type)?.(stateBefore as never, event as never, stateAfter as never) ?? [];
