// Each page of a long list names the same members and people again. So the pages share the documents that were read.
import { uniq } from 'es-toolkit';
import type { Reader } from '../reader';
import type { directory } from './projection';

/** Fewer ids are no page of a long list. */
const fewestIds = 10;

interface Shared<Party> {
  /** The reference is weak, so the memory is free again soon after the last page. */
  parties?: WeakRef<Map<string, Party>>;
}

/** Like `Reader.byIds`, but it reads a party only once while the directory stays the same. */
export async function readParties<Table extends 'enterprises' | 'persons'>(
  reader: Reader<typeof directory>,
  table: Table,
  ids: readonly string[],
) {
  const read = (someIds: readonly string[]) => reader.byIds(table, someIds);
  if (ids.length < fewestIds) return read(ids);
  type Party = Awaited<ReturnType<typeof read>>[number];
  const shared = await reader.cached<Shared<Party>>(['shared parties', table], async () => ({}));
  const parties = shared.parties?.deref() ?? new Map<string, Party>();
  shared.parties = new WeakRef(parties);
  const missingIds = ids.filter((id) => !parties.has(id));
  if (missingIds.length > 0)
    for (const party of await read(missingIds)) parties.set((party as { id: string }).id, party);
  // SQLite returns them in this order too.
  const sortedIds = uniq(ids).sort();
  return sortedIds.map((id) => parties.get(id)).filter((party): party is Party => party !== undefined);
}
