// A table that lists the events of each id. Events that follow each other mostly have the same ids, so a row for each
// id of each event would repeat them. Here the log is cut into blocks, and an id has one row for each block that has it.
// The row's `sequence` is the block's first number.

/** A full row then has less than 1,000 bytes, which SQLite stores without a further page. */
export const eventsPerBlock = 200;

export interface EventListTable {
  readonly kind: 'rows';
  readonly isEventLists: true;
  readonly columns: readonly ('id' | 'offsets')[];
  readonly indexes: readonly [];
  /** Never set. `offsets` is a text such as "0,7,8". Each of its numbers plus `sequence` is the number of an event. */
  readonly __row?: { readonly id: string; readonly offsets: string };
}

/** Declares a table of lists of events. It is stored in the order of its ids, and needs no index. */
export const eventLists = (): EventListTable => ({
  kind: 'rows',
  isEventLists: true,
  columns: ['id', 'offsets'],
  indexes: [],
});

export interface EventLists {
  /** Adds the event that is being folded to this id's list, unless it is there already. */
  add(id: string): void;
}
