// Sorts a list on request. Names are sealed and figures are computed, so this happens in memory.
import { countryOf } from '@jointly/contacts';
import type { ReadModels } from '@jointly/installation';
import { connection, decodeCursor, encodeCursor, type Connection } from '../graphql/types/connection';
import { Fault } from '../http/fault';
import type { SortedPageArgs } from '../fields/general.args';
import { invalidCursor } from './paging';

/** Null if an entry has no such value. Numbers are whole. */
type Key = string | number | null;

/** An order of a list. It may only use values that the viewer may see. */
export interface Order<Entry> {
  /** Goes into the cursor, so that the next page begins at the same place even if the entry has changed or gone. */
  readonly keyOf: (entry: Entry) => Key;
  /** For an order by name: the name for a key. A sealed name is no key itself, since cursors end up in addresses. */
  readonly nameOf?: (key: string | number) => string | null | undefined;
  readonly language?: string | undefined;
}

/** The most entries that are read for one sorted page. */
export const maxSorted = 5_000;

export const tooLongToSort = (): Fault =>
  new Fault('BAD_USER_INPUT', `Only ${maxSorted} entries can be sorted. Add a filter, or leave out orderBy.`, 200, {
    field: 'orderBy',
  });

interface Place {
  readonly since: number;
  readonly value: Key;
}

/** One page of these entries in this order. Entries with the same value are in the order in which they appeared. */
export function sortedPage<Entry extends { readonly since: number }>(
  entries: readonly Entry[],
  order: Order<Entry>,
  args: SortedPageArgs,
): Connection<Entry> {
  const { keyOf, nameOf } = order;
  const compare = comparison(order, args);
  const placeOf = (since: number, key: Key): Place => ({
    since,
    value: nameOf && key !== null ? (nameOf(key) ?? null) : key,
  });
  const start = args.after ? placeOf(...readCursor(args)) : undefined;
  const rest = entries
    .map((entry) => ({ entry, ...placeOf(entry.since, keyOf(entry)) }))
    .filter((place) => !start || compare(place, start) > 0)
    .sort(compare);
  const cursorOf = ({ entry, since }: (typeof rest)[number]) => encodeCursor([since, keyOf(entry) ?? '']);
  const page = connection(rest.slice(0, args.first), rest.length > args.first, cursorOf, ({ entry }) => entry);
  return { ...page, totalCount: entries.length };
}

/** Released cursors of the list by name have no key. There, the key is `since`. */
function readCursor(args: SortedPageArgs): [since: number, key: Key] {
  const [since, key = since] = decodeCursor(args.after!) ?? [];
  if (typeof since !== 'number') throw invalidCursor(args);
  return [since, key === '' ? null : key!];
}

function comparison({ nameOf, language }: Order<never>, { descending, backward }: SortedPageArgs) {
  const collator = nameOf && new Intl.Collator(language, { numeric: true });
  const byValue = (a: string | number, b: string | number): number =>
    collator ? collator.compare(String(a), String(b)) : Number(a > b) - Number(a < b);
  const forward = ({ value: a, since }: Place, { value: b, since: other }: Place): number =>
    Number(a === null) - Number(b === null) ||
    (descending ? -1 : 1) * ((a !== null && b !== null && byValue(a, b)) || since - other);
  return backward ? (one: Place, other: Place) => forward(other, one) : forward;
}

/** The language whose alphabet orders names: the association's or, if it has none, the most common of its country. */
export async function languageOf(models: ReadModels): Promise<string | undefined> {
  const association = await models.directory.association();
  const country = association && countryOf(association);
  return association?.locale ?? (country && new Intl.Locale(`und-${country}`).maximize().language);
}
