// Writes an event as a sentence for people. Each language has a text `event.<type>` with placeholders. This file finds
// the values for these placeholders in the event.
import type { TObject } from '@sinclair/typebox';
import { memoize, once } from 'es-toolkit';
import {
  absoluteAmount,
  allEvents,
  compareWithFormerRules,
  listValues,
  localTime,
  totalOfLines,
  isAddedBankAccount,
  type ActiveAssociation,
  type Schemas,
  type TypedValue,
} from '@jointly/domain';
import {
  formatFigure,
  getOrAdd,
  isSealed,
  LogRestored,
  orThrow,
  systemActor,
  type Instant,
  type RecordedEvent,
  type SealedField,
} from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { classifyItem, describeOwnBusiness } from '../accounts/item-kind';
import type { EventOfType } from '../accounts/tables';

export const eventSchemas = new Map(
  [...allEvents, LogRestored].map(({ type, schema }) => [type, (schema as TObject).properties as Schemas]),
);

/** What a sentence needs beside its event. Without the optional parts, it says less. */
export interface Surroundings {
  /** Returns the name for an id. It is null if it was erased, and undefined if there is none or it is not shown. */
  readonly nameOf: (id: string) => string | null | undefined;
  /** Decrypts a sealed field, if its text may be shown. */
  readonly open?: (field: string, sealed: SealedField, event: RecordedEvent) => string | null | undefined;
  /** For an approval or a rejection: the event of the proposal. It supplies the fields that the decision lacks. */
  readonly proposal?: RecordedEvent | undefined;
  readonly association?: ActiveAssociation;
  /** With it, a time reads "2026-08-02 11:00" instead of "2026-08-02T08:00:00.000Z". */
  readonly timeZone?: string;
  /** Returns the event that follows in the log. */
  readonly next?: () => RecordedEvent | undefined;
}

const english = once(() => translatorFor('en'));

/** The sentence of an event, in English by default, and the values with which it can be written in another language. */
export function writeSentence(event: RecordedEvent, surroundings: Surroundings, t = english()) {
  const usedValues: TypedValue[] = [];
  const { proposal, timeZone } = surroundings;
  const events = proposal && proposal !== event ? [event, proposal] : [event];
  const sources = events.map((source): Source => ({ event: source }));
  const writeValue = (name: string): string => {
    const values = findValues(name, sources, surroundings);
    if (values.length === 0) return '';
    usedValues.push(...values);
    const write = ({ type, value }: TypedValue) =>
      type === 'TIME' && timeZone
        ? writeLocalTime(value as Instant, timeZone)
        : formatFigure((value ?? t('event.erased')) as never);
    return values.map(write).join(', ');
  };
  // A text can ask for the same value several times. It is added to `usedValues` only once.
  const written = new Map<string, string>();
  const summary = t.event(event.type, (name) => getOrAdd(written, name, () => writeValue(name)));
  return { summary, values: usedValues };
}

const writeLocalTime = (at: Instant, timeZone: string): string =>
  localTime(at, timeZone).toPlainDateTime().toString({ smallestUnit: 'minute' }).replace('T', ' ');

/** The English sentence, for places that don't show who recorded the event beside it. */
export function describeEvent(event: RecordedEvent, surroundings: Surroundings): string {
  const { summary } = writeSentence(event, surroundings);
  const name = surroundings.nameOf(event.metadata.actor);
  if (!name || summary.includes(name)) return summary;
  return `${summary} Recorded by ${name}.`;
}

/** An event that supplies values. What follows from its fields is worked out when it is first asked. */
interface Source {
  readonly event: RecordedEvent;
  derived?: object;
}

/**
 * A placeholder is a path: "scope_end" leads into an object, and "lines_0" and "lines_length" into a list. "has_undoes"
 * asks if a field is set. All sentences together have only a few hundred placeholders.
 */
const parsePlaceholder = memoize((placeholder: string) => {
  const [name = '', ...innerPath] = placeholder.replace(/^has_/, '').split('_');
  return { name, innerPath, lastName: innerPath.at(-1) ?? name, asksIfSet: placeholder.startsWith('has_') };
});

/** Finds the values for one placeholder of a sentence, in the first source that has it. */
function findValues(field: string, sources: readonly Source[], surroundings: Surroundings): TypedValue[] {
  const { name, innerPath, lastName, asksIfSet } = parsePlaceholder(field);
  for (const source of sources) {
    const rawValue = followPath(readField(name, source, surroundings), innerPath);
    if (rawValue === undefined) continue;
    const schemas = orThrow(eventSchemas.get(source.event.type), 'the schema of an event');
    return listValues(field, asksIfSet ? true : rawValue, schemas)
      .map((typedValue) => toReadable(typedValue, lastName, source.event, surroundings))
      .filter(({ value }) => value !== undefined);
  }
  return [];
}

/** Opens a sealed text, and replaces an id by its name. An erased text becomes undefined, and an erased name null. */
function toReadable(
  { field, type, value }: TypedValue,
  name: string,
  event: RecordedEvent,
  { nameOf, open }: Surroundings,
): TypedValue {
  const text = isSealed(value) ? (open?.(name, value, event) ?? undefined) : value;
  return { field, type, value: type === 'REFERENCE' ? nameOf(text as string) : text };
}

/** Returns undefined if any step of the path is missing. */
function followPath(start: unknown, path: readonly string[]): unknown {
  let value = start;
  for (const name of path) value = (value as Record<string, unknown> | null | undefined)?.[name];
  return value;
}

/** Reads what follows from an event's fields, its actor, or else one of its fields. */
function readField(name: string, source: Source, surroundings: Surroundings): unknown {
  const { data, metadata } = source.event;
  source.derived ??= deriveFields(source.event, surroundings);
  if (name in source.derived) return (source.derived as Record<string, unknown>)[name];
  if (name !== 'actor') return data[name];
  return metadata.actor === systemActor ? 'Jointly' : metadata.actor;
}

/** An entry has the names of its bank accounts. A posting has none, so its sentence says only "the bank". */
function describeBanks(item: Pick<EventOfType<'ItemEntered'>['data'], 'against' | 'to' | 'bankNames'>) {
  const { against = 'bank', to, bankNames = [] } = item;
  const findName = (wanted?: string) => bankNames.find(({ account }) => account === wanted)?.name;
  return {
    againstName: findName(against),
    toName: findName(to),
    ...(isAddedBankAccount(against) && { against: 'bank' }),
    ...(isAddedBankAccount(to) && { to: 'bank' }),
  };
}

/** Computes the values that some sentences need and their events don't contain, such as the total of a batch. */
function deriveFields({ type, stream, data, metadata }: RecordedEvent, { association, next }: Surroundings) {
  if (type === 'ItemEntered' || type === 'ItemPosted') {
    const item = data as EventOfType<typeof type>['data'];
    const { amount } = item;
    return {
      item: classifyItem(item),
      amount: absoluteAmount(amount),
      isDebit: amount.minor > 0,
      ...describeOwnBusiness(item),
      ...describeBanks(item),
    };
  }
  const hasBatchLines = stream.startsWith('batch-') && data['lines'];
  if (hasBatchLines) return { total: absoluteAmount(totalOfLines(data['lines'] as never)) };
  if (type === 'RulesChanged' && association) return compareWithFormerRules(data['rules'] as never, association);
  if (type !== 'CommitmentWithdrawn') return {};
  // No event says that a commitment was changed: one command withdraws it and makes another.
  const nextEvent = next?.();
  const isMadeAgain = nextEvent?.type === 'CommitmentMade' && nextEvent.metadata.commandId === metadata.commandId;
  return { isReplaced: metadata.command === 'MakeCommitment' || isMadeAgain };
}
