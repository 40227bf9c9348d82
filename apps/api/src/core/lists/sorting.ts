// Sorts and pages lists in memory. SQL can't do it where names are sealed or figures are computed.
import { countryOf } from '@jointly/contacts';
import type { ReadModels } from '@jointly/installation';
import { firstPage, mapPage, type EnterpriseDocument, type Page } from '@jointly/read-models';
import { connection, encodeCursor, type Connection } from '../graphql/types/connection';
import { badInput } from '../http/fault';
import type { PageArgs, SortedPageArgs } from '../fields/general.args';
import { pageToConnection, readCursor } from './paging';

/** The value by which an entry is sorted. It is null if the entry has no such value. Numbers are whole. */
type Key = string | number | null;

/** An order of a list. It may only use values that the viewer may see. */
export interface Order<Entry> {
  /**
   * Returns an entry's sort key. The key goes into the cursor, so that the next page begins at the same place even if
   * the entry has changed or gone.
   */
  readonly keyOf: (entry: Entry) => Key;
  /**
   * Set for an order by name: returns the name that belongs to a key. The name itself can't be the key, since names are
   * confidential and cursors end up in URLs.
   */
  readonly nameOf?: (key: string | number) => string | null | undefined;
  readonly language?: string | undefined;
}

/** The most entries that are read for one sorted page. */
const maxSorted = 5_000;

/** Reads a whole list in order to sort it. @throws Fault BAD_USER_INPUT if it is too long */
export async function readToSort<Entry>(
  read: (page: { readonly first: number }) => Promise<Page<Entry>>,
): Promise<readonly Entry[]> {
  const { entries, hasNextPage } = await read({ first: maxSorted });
  if (!hasNextPage) return entries;
  const message = `Only ${maxSorted} entries can be sorted. Add a filter, or leave out orderBy.`;
  throw badInput(message, { field: 'orderBy' });
}

/** An entry's place in the order. Entries are compared by `value`, and then by when they appeared (`since`). */
interface Place {
  readonly since: number;
  readonly value: Key;
}

/** `since` is the number of the event with which the entry appeared. */
type Listed = { readonly since: number };

/** A page of entries that are in memory. Without an order, they are in the order in which they appeared. */
export function pageAmong<Entry extends Listed>(
  allEntries: readonly Entry[],
  args: SortedPageArgs,
  order?: Order<Entry>,
): Page<Entry> {
  const toPlace = (since: number, key: Key): Place => {
    if (!order || key === null) return { since, value: null };
    return { since, value: order.nameOf ? (order.nameOf(key) ?? null) : key };
  };
  const collator = order?.nameOf && new Intl.Collator(order.language, { numeric: true });
  const compare = createComparator(args, collator);
  const cursorPlace = args.after ? toPlace(...readCursor(args.after)) : undefined;
  const entriesAfterCursor = allEntries
    .map((entry) => ({ entry, place: toPlace(entry.since, order?.keyOf(entry) ?? null) }))
    .filter(({ place }) => !cursorPlace || compare(place, cursorPlace) > 0)
    .sort((a, b) => compare(a.place, b.place));
  return mapPage(firstPage(entriesAfterCursor, args.first), ({ entry }) => entry);
}

/** Returns the requested page of a list that is in memory. An entry's position serves as its cursor. */
export function pageOfAll<Entry>(entries: readonly Entry[], args: PageArgs): Connection<Entry> {
  const numberedEntries = entries.map((entry, index) => ({ entry, since: index + 1 }));
  return pageToConnection({ ...pageAmong(numberedEntries, args), total: entries.length }, ({ entry }) => entry);
}

/** Like `pageAmong`, but as a connection for clients, with the order's key in each cursor. */
export function sortedPage<Entry extends Listed>(
  allEntries: readonly Entry[],
  order: Order<Entry>,
  args: SortedPageArgs,
): Connection<Entry> {
  const { entries, hasNextPage } = pageAmong(allEntries, args, order);
  const toCursor = (entry: Entry): string => encodeCursor([entry.since, order.keyOf(entry) ?? '']);
  return { ...connection(entries, hasNextPage, toCursor, (entry) => entry), totalCount: allEntries.length };
}

/** Returns the function that compares two places. Entries without a value come last, also in a descending order. */
function createComparator({ descending, backward }: SortedPageArgs, collator: Intl.Collator | undefined) {
  const compareValues = (a: Key, b: Key): number => {
    if (a === null || b === null) return 0;
    if (collator) return collator.compare(String(a), String(b));
    if (a < b) return -1;
    return a > b ? 1 : 0;
  };
  const compareForward = (a: Place, b: Place): number => {
    if (a.value === null && b.value !== null) return 1;
    if (a.value !== null && b.value === null) return -1;
    const ascending = compareValues(a.value, b.value) || a.since - b.since;
    return descending ? -ascending : ascending;
  };
  return backward ? (a: Place, b: Place) => compareForward(b, a) : compareForward;
}

/** The language whose alphabet orders names: the association's or, if it has none, the most common of its country. */
export async function loadSortingLanguage(models: ReadModels): Promise<string | undefined> {
  const association = await models.directory.association();
  const country = association && countryOf(association);
  return association?.locale ?? (country && new Intl.Locale(`und-${country}`).maximize().language);
}

/** The order of entries by their sealed names. */
export async function orderByName(
  entries: readonly Pick<EnterpriseDocument, 'since' | 'name'>[],
  models: ReadModels,
): Promise<Order<Listed>> {
  const names = new Map<unknown, string | null>(entries.map(({ since, name }) => [since, models.name(name)]));
  return {
    keyOf: ({ since }) => since,
    nameOf: (since) => names.get(since),
    language: await loadSortingLanguage(models),
  };
}
