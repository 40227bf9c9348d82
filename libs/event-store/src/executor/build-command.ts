// Turns a request into the command that is decided, and into the text by which a repeated request is recognised.
import { omit } from 'es-toolkit';
import {
  canonicalJson,
  commandId,
  ifSet,
  type AnyCommandDefinition,
  type Command,
  type CommandId,
  type Instant,
  type JsonObject,
  type KeyedHash,
} from '@jointly/kernel';
import type { CommandRequest } from './request';

/** Builds the command from a request, by adding an id, the times, and the party that the actor acts for. */
export function buildCommand(
  definition: AnyCommandDefinition,
  request: CommandRequest,
  now: Instant,
  hash: KeyedHash,
): Command<JsonObject> {
  const { type, association, actor, signInBy, cause, data, keptFields, idempotencyKey } = request;
  const draft: Command<JsonObject> = {
    type,
    association,
    now,
    occurredAt: request.occurredAt ?? now,
    data,
    id: '' as CommandId,
    correlationId: '',
    causationId: '',
    actor,
    ...ifSet({ signInBy, cause, keptFields }),
  };
  // The id depends on the stream that the command is decided on. But if the command creates that stream, the stream's
  // name depends on the id. The draft's empty id breaks this circle.
  const id = commandId(hash, association, actor, type, idempotencyKey, definition.stream(draft));
  const command = { ...draft, id, correlationId: request.correlationId ?? id, causationId: cause?.eventId ?? id };
  const onBehalfOf = definition.onBehalfOf?.(command);
  return onBehalfOf === undefined ? command : { ...command, onBehalfOf };
}

/**
 * Serialises a request's input as canonical JSON. A request with a used idempotency key counts as a repeat only if this
 * text is the same as the first time. The correlation id is left out, since it may differ.
 * @param ignoredFields the fields of the request's data that are left out too
 */
export function serialiseInput(request: CommandRequest, ignoredFields: readonly string[] = []): string {
  const { type, association, actor, data, occurredAt } = request;
  return canonicalJson({ type, association, actor, data: omit(data, ignoredFields), occurredAt: occurredAt ?? null });
}
