// An audit runs a command's rules again, so it needs the command's input. The events state most of it, but not always
// under the same names. So the first event records the input's ids and flags in `metadata.lookups.sent`.
// Texts, amounts, choices and lists are never recorded there.
import type { TSchema } from '@sinclair/typebox';
import type { EventMetadata } from '../events/event';
import { systemActor } from '../values/ids';
import type { JsonObject } from '../values/json';
import type { AnyCommandDefinition, Command, Decision } from './decision';

export const isIdOrFlag = (schema: TSchema | undefined): boolean =>
  schema?.title === 'ID' || schema?.['type'] === 'boolean';

/** Adds the ids and flags of a person's command to its first event. The system's rights depend on no input. */
export function withSentInput({ input }: AnyCommandDefinition, { actor, data }: Command, decision: Decision): Decision {
  const [firstEvent, ...laterEvents] = decision.events;
  if (!firstEvent || actor === systemActor) return decision;
  const fields = Object.entries(data).filter(
    ([name, value]) => value !== undefined && isIdOrFlag(input.properties[name]),
  );
  const lookups = { ...decision.lookups, sent: Object.fromEntries(fields) };
  return { ...decision, events: [{ ...firstEvent, lookups }, ...laterEvents] };
}

/** Undefined for the system's events, and for those of releases that did not record it. */
export const readSentInput = ({ lookups }: EventMetadata) => (lookups?.['sent'] ?? undefined) as JsonObject | undefined;
