// Keeps track of people and enterprises that were entered twice. Joining marks one entry as the duplicate of the other,
// and separating undoes that. A duplicate is still found by its id, but is in no list.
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
  const update = (id: string, change: (entry: { readonly duplicateIds?: readonly string[] }) => object) =>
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
