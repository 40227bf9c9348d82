// Rebuilds a command's input from the log. A forger can write any metadata, so the recorded ids must agree with the
// events and their stream. What the events state counts even if the metadata leaves it out.
import { partition, pickBy } from 'es-toolkit';
import { associationBook, bookOf, erasedText, joinInput } from '@jointly/domain';
import { checkOf, isIdOrFlag, isSealed, kindOfCategory, parseStreamId, readSentInput } from '@jointly/kernel';
import type { JsonObject, RecordedEvent } from '@jointly/kernel';
import { storesCommand, type LoggedCommand } from './logged-command';
import { findStatedValue } from './renamed-fields';

/** What a command's events say about the fields of its input. */
class StatedInput {
  /** The data of the event that stores the command, if it has to wait. */
  private readonly stored: JsonObject | undefined;
  /** The event that is likeliest to have a field comes first. */
  private readonly events: readonly RecordedEvent[];

  constructor(private readonly command: LoggedCommand) {
    const { definition, events } = command;
    this.stored = events.find(
      (event) => event.type === 'SplitEntered' || (storesCommand(event) && event.data['command'] === definition.type),
    )?.data;
    // A command first ends the proposals that it replaces. Those events name other things than its input does.
    const [endings, mainEvents] = partition(events, ({ type }) => /(TurnedDown|Rejected|Voided|Withdrawn)$/.test(type));
    const isRejection = definition.findProposer !== undefined;
    this.events = isRejection ? events : [...mainEvents, ...endings];
  }

  findLikeliest(field: string): unknown {
    const { stored } = this;
    if (stored) return (stored['said'] as JsonObject)[field] ?? joinInput({}, stored)[field];
    for (const { data } of this.events) {
      const value = findStatedValue(this.command, field, data);
      if (value !== undefined) return value;
    }
    return undefined;
  }

  listAll(field: string): unknown[] {
    const values = this.stored
      ? [this.findLikeliest(field)]
      : this.events.map(({ data }) => findStatedValue(this.command, field, data));
    return values.filter((value) => value !== undefined);
  }
}

/** The id of a consortium's joint action contains the consortium's book. */
function findBookOfStream({ events: [{ stream }] }: LoggedCommand): string | undefined {
  const { category, id } = parseStreamId(stream);
  return kindOfCategory(category) === 'consortium' || bookOf(id) === associationBook ? undefined : bookOf(id);
}

/** Earlier releases recorded no ids, but the streams that a command looked up name its member and its person. */
function findLookedUpIds({ definition, events: [{ data, metadata }] }: LoggedCommand): Record<string, unknown> {
  const streams = metadata.authority.map(({ stream }) => parseStreamId(stream));
  const listIds = (wanted: string) => streams.filter(({ category }) => category === wanted).map(({ id }) => id);
  const subjectId = ((data['said'] ?? data) as JsonObject)['enterpriseId'];
  const inputOfStandIn = pickBy(
    (metadata.lookups?.['input'] ?? {}) as JsonObject,
    (value) => typeof value === 'string',
  );
  return {
    memberId: listIds('enterprise').find((id) => id !== subjectId),
    ...(definition.input.required?.includes('personId') && { personId: listIds('person')[0] }),
    ...(metadata.onBehalfOf && { enterpriseId: metadata.onBehalfOf }),
    ...inputOfStandIn,
  };
}

/** Returns the fields of the input that the log has. A personal text is replaced by a placeholder. */
export function rebuildInput(command: LoggedCommand): JsonObject {
  const { properties, required = [] } = command.definition.input;
  const sent = readSentInput(command.events[0].metadata);
  const fallbacks: Record<string, unknown> = {
    ...(!sent && findLookedUpIds(command)),
    book: findBookOfStream(command),
  };
  const stated = new StatedInput(command);
  const input: Record<string, unknown> = {};
  for (const [field, schema] of Object.entries(properties)) {
    const statedValue = stated.findLikeliest(field);
    const value = typeof statedValue === 'boolean' ? statedValue : (sent?.[field] ?? statedValue ?? fallbacks[field]);
    const isWithheld = value === undefined && Boolean(schema['isPersonal']) && required.includes(field);
    if (isWithheld || isSealed(value)) input[field] = erasedText;
    else if (value !== undefined && value !== null) input[field] = value;
  }
  return input as JsonObject;
}

/** Finds a recorded id or flag that the command can't have had. */
export function findContradictedField(command: LoggedCommand): string | undefined {
  const sentFields = Object.entries(readSentInput(command.events[0].metadata) ?? {});
  const stated = new StatedInput(command);
  const contradiction = sentFields.find(([field, value]) => {
    const schema = command.definition.input.properties[field];
    if (!schema || !isIdOrFlag(schema) || !checkOf(schema).Check(value)) return true;
    const statedValues = stated.listAll(field);
    // A decision may change a flag. The rules then get the flag of the events.
    if (typeof value === 'boolean') return false;
    if (statedValues.length > 0) return !statedValues.includes(value);
    return field === 'book' && value !== findBookOfStream(command);
  });
  return contradiction?.[0];
}
