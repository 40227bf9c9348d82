// Pages of a list, for queries and for the API.
/**
 * The requested page of a list. Most lists are sorted by the sequence number at which each entry appeared, so their
 * pages stay stable when entries change.
 */
export interface PageRequest {
  /** The number of entries, from 1 to 100. */
  readonly first: number;
  /** The field `since` of the last entry that the reader already has. */
  readonly after?: number;
  /** Whether the list is read from its end. The entries then come in reverse order, and `after` counts in that order. */
  readonly backward?: boolean;
}

export interface Page<Entry> {
  readonly entries: readonly Entry[];
  readonly hasNextPage: boolean;
  /** The number of entries on all pages, if it is cheap to count. */
  readonly total?: number;
}

/** Makes a page from the rows found, of which one more than needed was read. */
export const pageOf = <Entry>(found: readonly Entry[], first: number): Page<Entry> => ({
  entries: found.slice(0, first),
  hasNextPage: found.length > first,
});
