import { Type } from '@sinclair/typebox';
import { optional } from '../field-schemas';
import { instantSchema } from '../values/clock';
import { streamPattern, idPattern } from '../values/ids';

// The fields that surround an event's data. The schema of the event's type describes the data itself.

const record = <Fields extends Parameters<typeof Type.Object>[0]>(fields: Fields) =>
  Type.Object(fields, { additionalProperties: false });
const text = Type.String({ minLength: 1 });
const uuid = Type.String({ pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' });
/** Bytes as base64url text of this length: 43 characters for the 32 bytes of a hash, 22 for the 16 bytes of a salt. */
const bytes = (characters: number) => Type.String({ pattern: `^[A-Za-z0-9_-]{${characters}}$` });
const stream = Type.String({ pattern: streamPattern.source });

/** Where an event stands in the log. */
export const eventPlaceSchema = record({
  association: Type.String({ pattern: idPattern.source }),
  recordedAt: instantSchema,
  revision: Type.Integer({ minimum: 0 }),
  stream,
  v: Type.Literal(1),
});

const metadata = record({
  actor: text,
  signInBy: optional(text),
  onBehalfOf: optional(text),
  // The revision is -1 if the stream did not exist.
  authority: Type.Array(record({ stream, revision: Type.Integer({ minimum: -1 }) })),
  lookups: optional(Type.Object({})),
  command: optional(text),
  commandId: optional(uuid),
  deadline: optional(text),
  commandFingerprint: optional(bytes(43)),
  refusal: optional(Type.Object({ code: text })),
  correlationId: text,
  causationId: uuid,
  clock: Type.Union([Type.Literal('wall'), Type.Literal('controlled')]),
  salt: bytes(22),
});

/** Everything else that is stored of an event. */
export const eventContentSchema = record({
  data: Type.Object({}),
  eventId: uuid,
  metadata,
  occurredAt: instantSchema,
  schemaVersion: Type.Integer({ minimum: 1 }),
  type: text,
});
