// The history of a thing or a person, as sentences for people.
import { Type } from '@sinclair/typebox';
import { type listDecisionSteps, instantSchema, recordedAtSchema } from '@jointly/domain';
import { nullable, described, type Instant, type StreamId } from '@jointly/kernel';
import { id, defineDocument, type DocumentOf } from '../document';
import type { EventTopic } from './topics';

/** An event as a sentence. It is written when somebody asks for it, and is not stored. */
export const historyEntryShape = defineDocument('HistoryEntry', 'An event of the log.', {
  id,
  sequence: described(Type.Integer(), 'Its number in the association’s log, by which `jointly audit` finds it too.'),
  type: described(Type.String(), 'The type of event.'),
  says: described(Type.String(), 'What happened, who did it and for whom, in a sentence.'),
  recordedAt: recordedAtSchema,
  occurredAt: nullable(
    instantSchema,
    'When it happened, according to the person who recorded it. Null if it is hidden.',
  ),
  actorId: nullable(Type.String(), 'The id of the person who did it. Null if it follows from time or a rule.'),
  command: nullable(Type.String(), 'The command. Null if the event has none.'),
  reliedOn: described(
    Type.Array(Type.String()),
    'The authority for it: streams of the log, each with its last event at that time.',
  ),
  cause: nullable(
    Type.String(),
    'The event that it followed from, in a sentence. Null if a person’s command caused it.',
  ),
  effects: described(Type.Array(Type.String()), 'The events that followed from it automatically, each in a sentence.'),
});

/** `since` is the event's number again, by which pages are ordered. */
export type HistoryEntry = DocumentOf<typeof historyEntryShape> & { readonly since: number };

/**
 * An id that an event contains: the id of the event that caused it, the hash of a paper that it cites, or the id of
 * something that needs a second person.
 */
export interface Mention {
  readonly id: string;
  readonly as: 'CAUSE' | 'PAPER' | DecisionStep;
}

/** What an event does to something that needs a second person. */
export type DecisionStep = ReturnType<typeof listDecisionSteps>[number]['as'];

/** What a history can be filtered by. There is one row for each event. */
export interface EventRow {
  readonly id: string;
  readonly type: string;
  readonly topic: EventTopic;
  /** The id of the thing in whose stream it is. */
  readonly owner: string;
  readonly actor: string;
  /** The member that it is about. Null if it is about none, or about several. */
  readonly enterprise: string | null;
  /** When it was recorded. */
  readonly at: Instant;
  readonly hasPaper: 0 | 1;
  readonly isBookkeeping: 0 | 1;
}

/** How many events of one sort a person has recorded. */
export interface EventCount extends Pick<EventRow, 'type' | 'topic' | 'actor' | 'isBookkeeping'> {
  readonly count: number;
}

/** Something that has a title and no personal name, such as a joint action or a cluster. */
export interface TitledDocument {
  readonly id: string;
  readonly title: string;
  readonly stream: StreamId;
  readonly topic: EventTopic;
  /** The number of its first event, and when that was recorded. */
  readonly since: number;
  readonly openedAt: Instant;
}
