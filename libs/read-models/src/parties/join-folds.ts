// Keeps track of entries that were joined. A duplicate is still found by its id, but is in no list.
import type { JoinEvent } from '@jointly/domain';
import type { Recorded } from '@jointly/projections';
import { documentsUnchanged, type FoldsInto } from '../documents';
import type { DirectoryTables } from './tables';

function joinOrSeparate(
  { type, data }: Recorded<Extract<JoinEvent, { type: `Entries${string}` }>>,
  tables: DirectoryTables,
): void {
  const { duplicateId, originalId } = data;
  const isJoined = type === 'EntriesJoined';
  const update = (id: string, change: (known: { readonly duplicateIds?: readonly string[] }) => object) =>
    id.startsWith('person_') ? tables.persons.update(id, change) : tables.enterprises.update(id, change);
  update(duplicateId, () => ({ originalId: isJoined ? originalId : undefined }));
  update(originalId, ({ duplicateIds = [] }) => ({
    duplicateIds: isJoined ? [...duplicateIds, duplicateId] : duplicateIds.filter((id) => id !== duplicateId),
  }));
}

export const joinFolds: FoldsInto<DirectoryTables, JoinEvent> = {
  JoinProposed: documentsUnchanged,
  JoinRejected: documentsUnchanged,
  EntriesJoined: joinOrSeparate,
  EntriesSeparated: joinOrSeparate,
};
