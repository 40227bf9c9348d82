// Writes an event as a sentence for people. Each language has a text `event.<type>` with placeholders. This file finds
// the values for these placeholders in the event.
import type { TObject } from '@sinclair/typebox';
import { memoize } from 'es-toolkit';
import {
  absoluteAmount,
  allEvents,
  compareWithFormerRules,
  listValues,
  totalOfLines,
  isAddedBankAccount,
  type ActiveAssociation,
  type Schemas,
  type TypedValue,
} from '@jointly/domain';
import {
  formatFigure,
  isSealed,
  LogRestored,
  orThrow,
  systemActor,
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
  /** Returns the event that follows in the log. */
  readonly next?: () => RecordedEvent | undefined;
}

/** The English sentence of an event, and the values with which it can be written in another language. */
export function writeSentence(event: RecordedEvent, surroundings: Surroundings) {
  const t = translatorFor('en');
  const usedValues: TypedValue[] = [];
  const readContent = memoize((source: RecordedEvent) => listContent(source, surroundings));
  // A text can ask for the same value several times. `memoize` adds the value to `usedValues` only once.
  const writeValue = memoize((name: string) => {
    const values = findValues(name, event, surroundings, readContent);
    usedValues.push(...values);
    const shownValues = values.map(({ value }) => value ?? t('event.erased'));
    return shownValues.map((value) => formatFigure(value as never)).join(', ');
  });
  return { summary: t.event(event.type, writeValue), values: usedValues };
}

/** The English sentence, for places that don't show who recorded the event beside it. */
export function describeEvent(event: RecordedEvent, surroundings: Surroundings): string {
  const { summary } = writeSentence(event, surroundings);
  const name = surroundings.nameOf(event.metadata.actor);
  if (!name || summary.includes(name)) return summary;
  return `${summary} Recorded by ${name}.`;
}

/**
 * Finds the values for one placeholder of a sentence, in the event or else in its proposal. The placeholder is a path:
 * "scope_end" leads into an object, and "lines_0" and "lines_length" into a list. "has_undoes" asks if a field is set.
 */
function findValues(
  field: string,
  event: RecordedEvent,
  { nameOf, open, proposal }: Surroundings,
  readContent: (source: RecordedEvent) => object,
): TypedValue[] {
  const path = field.replace(/^has_/, '').split('_');
  const readValue = (candidate: RecordedEvent) => followPath(readContent(candidate), path);
  const source = [event, proposal].find((candidate) => candidate && readValue(candidate) !== undefined);
  if (!source) return [];

  const asksIfSet = field.startsWith('has_');
  const rawValue = asksIfSet ? true : readValue(source);
  const schemas = orThrow(eventSchemas.get(source.type), 'the schema of an event');
  const lastName = orThrow(path.at(-1), 'the name of a field');
  return listValues(field, rawValue, schemas).flatMap((typedValue) => {
    // A text that was erased is left out. A name that was erased stays, as null.
    const text = isSealed(typedValue.value)
      ? (open?.(lastName, typedValue.value, source) ?? undefined)
      : typedValue.value;
    const value = typedValue.type === 'REFERENCE' ? nameOf(text as string) : text;
    return value === undefined ? [] : { ...typedValue, value };
  });
}

/** Returns undefined if any step of the path is missing. */
function followPath(content: object, path: readonly string[]): unknown {
  let value: unknown = content;
  for (const name of path) value = (value as Record<string, unknown> | null | undefined)?.[name];
  return value;
}

/** The fields of an event, and what follows from them. */
function listContent(event: RecordedEvent, surroundings: Surroundings): object {
  const { actor } = event.metadata;
  return { ...event.data, actor: actor === systemActor ? 'Jointly' : actor, ...deriveFields(event, surroundings) };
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
      ...describeOwnBusiness(item),
      item: classifyItem(item),
      amount: absoluteAmount(amount),
      isDebit: amount.minor > 0,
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
