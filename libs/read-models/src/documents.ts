// Helpers for projections that store documents: sealed fields, and changes by event type.
import {
  documents,
  withChange,
  type Change,
  type From,
  type Recorded,
  type RecordedOfType,
} from '@jointly/projections';
import { isSealed, sealedAt, type DomainEvent, type SealedAt, type SealedField, type SealPlace } from '@jointly/kernel';
import { isAboutChange } from '@jointly/domain';

/**
 * A table whose documents are listed in the order in which they appeared.
 * @param lists the columns by which each list is filtered. Each list gets an index.
 */
export const listed = <Document extends Listed, Column extends string = never>(
  columns?: Record<Column, From<Document>>,
  lists: readonly (readonly Column[])[] = [[]],
) =>
  documents<Document, Column | 'since'>({
    columns: { ...columns, since: 'since' } as Record<Column | 'since', From<Document>>,
    indexes: lists.map((by) => ['association', ...by, 'since']),
  });

export interface Listed {
  /** The number of the first event about it. */
  readonly since: number;
}

/** The document in a row. */
export const parseDocument = <Document>(row: { readonly document: string }): Document =>
  JSON.parse(row.document) as Document;

/**
 * Parses the document in a row once for all callers, so nobody may change it. This works because a read model returns
 * the same row objects for the same query until its file changes. The document is kept in its row.
 */
export const parseShared = <Document>(row: { readonly document: string; parsed?: unknown }): Document =>
  (row.parsed ??= parseDocument(row)) as Document;

/**
 * The data of an event, with every sealed field replaced by the field and the place where it was sealed. The field can
 * only be opened with this place.
 */
export type WithSealPlaces<Data> = SealedField extends Data
  ? SealedAt | Exclude<Extract<Data, null | undefined>, SealedField>
  : Data extends readonly (infer Item)[]
    ? readonly WithSealPlaces<Item>[]
    : Data extends string
      ? Data
      : Data extends object
        ? { readonly [Field in keyof Data]: WithSealPlaces<Data[Field]> }
        : Data;

export const withSealPlaces = <Data>(data: Data, place: SealPlace): WithSealPlaces<Data> => {
  if (isSealed(data)) return sealedAt(data, place) as WithSealPlaces<Data>;
  if (Array.isArray(data)) return data.map((item: unknown) => withSealPlaces(item, place)) as WithSealPlaces<Data>;
  if (typeof data !== 'object' || data === null) return data as WithSealPlaces<Data>;
  const fields = Object.entries(data).map(([field, value]) => [field, withSealPlaces(value as unknown, place)]);
  return Object.fromEntries(fields) as WithSealPlaces<Data>;
};

/** Returns an event's data, with each sealed field paired with the event's stream and id, which opening it needs. */
export const dataWithSealPlaces = <E extends SealPlace & { readonly data: unknown }>(event: E) =>
  withSealPlaces<E['data']>(event.data, event);

/**
 * The functions that change a read model's tables, by event type. If an event type has none, the code does not compile.
 */
export type FoldsInto<Tables, E extends DomainEvent> = {
  readonly [Type in E['type']]: (event: RecordedOfType<E, Type>, tables: Tables) => void;
};

/** A document's new values after an event, by event type. */
type Changes<Event, Document, Type extends string> = {
  readonly [EachType in Type]: (event: Extract<Event, { type: EachType }>, document: Document) => Partial<Document>;
};

/**
 * Makes the folds of events that each change one document. For example,
 * `changeFolds(updateRound)({ RoundOrderPlaced: () => ({ phase: 'ORDERED' }) })` makes a fold for `RoundOrderPlaced`
 * that sets the phase of the event's round.
 * @param update finds the event's document and changes it
 */
export const changeFolds =
  <Event extends { readonly type: string }, Tables, Document>(
    update: (event: Event, tables: Tables, change: Change<Document>) => void,
  ) =>
  <Type extends Event['type']>(changes: Changes<Event, Document, Type>) => {
    const folds = {} as Record<Type, (event: Event, tables: Tables) => void>;
    for (const type in changes)
      folds[type] = (event, tables) => update(event, tables, (document) => changes[type](event as never, document));
    return folds;
  };

/** Applies the function for the event's type. TypeScript can't check such a table for all types at once. */
export function applyFold<Tables, E extends DomainEvent>(
  folds: FoldsInto<Tables, E>,
  event: Recorded<E>,
  tables: Tables,
): void {
  // A change that only waits for approval changes no document.
  if (isAboutChange(event)) return;
  const fold = folds[event.type as E['type']] as (event: Recorded<E>, tables: Tables) => void;
  fold(event, tables);
}

/**
 * For an event that changes no stored document. The read model does not show what it changes, or computes that from the
 * state of the event's stream.
 */
export const documentsUnchanged = (): void => {};

/** Applies a change to the items of a list that have these values. */
export const withChangesWhere = <Item>(
  items: readonly Item[],
  values: Partial<Item>,
  change: Change<Item>,
): readonly Item[] => {
  const fields = Object.keys(values) as (keyof Item)[];
  return items.map((item) =>
    fields.every((field) => item[field] === values[field]) ? withChange(item, change) : item,
  );
};
