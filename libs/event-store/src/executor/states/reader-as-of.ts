import type { EventStore, Position, StreamReader } from '../../port';

/**
 * Where streams are read so that everything is included that was committed up to `asOf`; without it, up to now. For a log
 * on a server this is the local copy, unless it is held up.
 */
export async function readerAsOf(store: EventStore, asOf?: Position): Promise<StreamReader> {
  return (await store.copyAt?.(asOf ?? (await store.head()))) ?? store;
}

/** The latest `asOf`; undefined if one is missing, because the end of the log must then be asked for. */
export function latestOf(all: readonly { readonly asOf?: Position | undefined }[]): Position | undefined {
  let latest = 0n;
  for (const { asOf } of all) {
    if (asOf === undefined) return undefined;
    if (asOf > latest) latest = asOf;
  }
  return latest;
}
