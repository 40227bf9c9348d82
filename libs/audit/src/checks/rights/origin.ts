// Checks that the metadata of a command's events agrees with the events, with their stream, and with itself.
import {
  isIdOrFlag,
  parseStreamId,
  readSentInput,
  systemActor,
  type CommandId,
  type EventMetadata,
  type JsonObject,
} from '@jointly/kernel';
import { findContradictedField } from './input';
import type { EventGroup, LoggedCommand } from './logged-command';
import { unknownAnswer, type Replay } from './replay';
import { findForeignEvent } from './written-events';

const sharedFields: readonly (keyof EventMetadata)[] = ['actor', 'command', 'onBehalfOf', 'signInBy'];

/** Finds a field of the metadata in which the events of one command differ. */
export const findUnequalField = ({ events: [first, ...others] }: EventGroup) =>
  sharedFields.find((field) => others.some(({ metadata }) => metadata[field] !== first.metadata[field]));

function isInWrongStream({ definition, events: [event] }: LoggedCommand, replay: Replay): boolean {
  const { stream, revision, metadata, eventId } = event;
  if (replay.stream === stream) return false;
  // The system's own commands record no ids, so only the category of their stream is certain.
  const isBySystem = metadata.actor === systemActor && definition.description.startsWith('The system');
  if (replay.stream === unknownAnswer) return !isBySystem;
  if (parseStreamId(replay.stream).category !== parseStreamId(stream).category) return true;
  // A new stream is named after the id of its command, which gives no rights.
  const isNamedAfterCommand =
    definition.stream({ ...replay.command, id: eventId as string as CommandId }) !== replay.stream;
  return !isBySystem && !(revision === 0 && isNamedAfterCommand);
}

const findMissingId = ({ definition: { input } }: LoggedCommand, sent: JsonObject) =>
  input.required?.find((field) => isIdOrFlag(input.properties[field]) && sent[field] === undefined);

/** Says why the command can't have written these events. Undefined if it can. */
export function findContradiction(command: LoggedCommand, input: JsonObject, replay: Replay): string | undefined {
  const { type, onBehalfOf } = command.definition;
  const [{ metadata }] = command.events;
  const foreignEvent = findForeignEvent(command, input);
  if (foreignEvent) return `the command ${type} can’t write ${foreignEvent.type}`;
  const contradictedField = findContradictedField(command);
  if (contradictedField) return `its metadata names another ${contradictedField} than its command can have had`;
  if (isInWrongStream(command, replay)) return `the command ${type} belongs to another stream`;
  const sent = readSentInput(metadata);
  if (!sent) return undefined;
  if (metadata.actor === systemActor) return 'it names the system as its actor, but has the metadata of a person';
  const missingId = findMissingId(command, sent);
  if (missingId) return `its metadata lacks the ${missingId} of its command`;
  const party = onBehalfOf?.({ ...replay.command, data: { ...replay.command.data } });
  return party === metadata.onBehalfOf ? undefined : 'its metadata names another party than its command acted for';
}
