// How large an append may be. Every adapter has these limits, so that any log can be moved to any store.

/** The most bytes of one append as it is stored. EventStoreDB accepts 1 MiB by default, so a longer one is compressed. */
export const appendLimit = 900 * 1024;

/** The most bytes of one append's text. The invoice of a round with 10,000 articles has less than half of it. */
export const textLimit = 16 * 1024 * 1024;

/** The most bytes of appends that may wait. With more, the log is overloaded, however few appends there are. */
export const queueBytes = 64 * 1024 * 1024;
