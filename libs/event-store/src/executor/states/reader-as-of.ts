import type { EventStore, Position, StreamReader } from '../../port';

/**
 * Chooses where to read streams. A log on a server has a local copy, which is faster to read. The copy is chosen if it
 * has, or soon gets, all events up to the position `asOf`. Otherwise the store itself is read.
 * @param asOf by default, the present end of the log
 */
export async function chooseReader(store: EventStore, asOf?: Position): Promise<StreamReader> {
  if (!store.copyAt) return store;
  const position = asOf ?? (await store.head());
  const localCopy = await store.copyAt(position);
  return localCopy ?? store;
}

/**
 * Returns the position up to which a reader must have the log to serve all these tasks. It is undefined if one of them
 * names no position, because the log must then be asked for its end.
 */
export function findRequiredPosition(tasks: readonly { readonly asOf?: Position | undefined }[]): Position | undefined {
  let latestPosition = 0n;
  for (const { asOf } of tasks) {
    if (asOf === undefined) return undefined;
    if (asOf > latestPosition) latestPosition = asOf;
  }
  return latestPosition;
}
