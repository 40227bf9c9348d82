import type { TSchema } from '@sinclair/typebox';
import { getOrAdd } from '../by-key';
import { NamedError } from '../named-error';
import { orThrow } from '../values/or-throw';
import type { DomainEvent, EventDefinition, RecordedEvent, StoredEvent } from './event';
import { LogRestored } from './log-restored';
import { checkOf } from '../schema-check';
import { asStored } from './sealed';

/** Thrown when an event does not fit its schema. This is a fault in the program, and such an event is never written. */
export class InvalidEvent extends NamedError {
  constructor(type: string, path: string, why: string) {
    super(`${type}${path} is not as its schema says: ${why}.`);
  }
}

/**
 * Thrown for an event type or version that this build does not know. The server must stop, since an older build must
 * not skip the event.
 */
export class UnknownEvent extends NamedError {
  constructor(type: string, version: number) {
    super(
      `The log holds ${type} version ${version}, which this build does not know. A newer version wrote it, or a development version before the first release. Run the version that wrote it.`,
    );
  }
}

/**
 * All event schemas of a build. The constructor checks that no type is declared twice and that every old version has
 * its upcasters.
 */
export class EventRegistry {
  /** The schemas of events as the log stores them, by event type. Each is made when it is first needed. */
  private readonly storedSchemas = new Map<string, TSchema>();
  private readonly definitions = new Map<string, EventDefinition>();

  /** @throws Error with the first type that is declared twice or lacks an upcaster */
  constructor(definitions: readonly EventDefinition[]) {
    for (const definition of [...definitions, LogRestored]) {
      if (this.definitions.has(definition.type)) throw new Error(`${definition.type} is declared twice.`);
      for (let version = 1; version < definition.version; version++)
        if (!definition.upcasters[version])
          throw new Error(`${definition.type} version ${version} has no upcaster to ${version + 1}.`);
      this.definitions.set(definition.type, definition);
    }
  }

  all(): EventDefinition[] {
    return [...this.definitions.values()];
  }

  /** @throws UnknownEvent */
  definition(type: string): EventDefinition {
    return this.requireDefinition(type, 1);
  }

  /** Checks an event before it is sealed and written. @throws InvalidEvent, UnknownEvent */
  validate(event: DomainEvent): void {
    const violation = findSchemaViolation(event, this.definition(event.type).schema);
    if (violation) throw violation;
  }

  /** Why an event of the log, after upcasting, does not fit its schema; undefined if it fits. @throws UnknownEvent */
  schemaError(event: DomainEvent): string | undefined {
    const schema = getOrAdd(this.storedSchemas, event.type, () => asStored(this.definition(event.type).schema));
    return findSchemaViolation(event, schema)?.message;
  }

  /** A stored event, upcast to the current version of its schema. @throws UnknownEvent */
  upcast(stored: StoredEvent): RecordedEvent {
    const definition = this.requireDefinition(stored.type, stored.schemaVersion);
    if (stored.schemaVersion > definition.version) throw new UnknownEvent(stored.type, stored.schemaVersion);
    if (stored.schemaVersion === definition.version) return stored;
    let data = stored.data;
    for (let version = stored.schemaVersion; version < definition.version; version++) {
      const upcaster = orThrow(definition.upcasters[version], 'the upcaster of an event');
      data = upcaster(data);
    }
    return { ...stored, data };
  }

  /** @param version only for the message of the error */
  private requireDefinition(type: string, version: number): EventDefinition {
    const definition = this.definitions.get(type);
    if (!definition) throw new UnknownEvent(type, version);
    return definition;
  }
}

function findSchemaViolation({ type, data }: DomainEvent, schema: TSchema): InvalidEvent | undefined {
  const check = checkOf(schema);
  if (check.Check(data)) return undefined;
  const error = check.Errors(data).First();
  return new InvalidEvent(type, error?.path ?? '', error?.message ?? 'unknown');
}
