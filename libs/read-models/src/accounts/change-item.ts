import type { Recorded } from '@jointly/projections';
import { documentKey, withChange, type Change } from '../documents';
import type { ItemDocument } from './documents';
import type { AccountTables } from './tables';

export const getItem = (id: string, event: Recorded, { items }: AccountTables): ItemDocument =>
  items.getOrThrow(documentKey(event.association, id));

export const changeItem = (id: string, event: Recorded, { items }: AccountTables, change: Change<ItemDocument>): void =>
  items.update(documentKey(event.association, id), (item) => withChange(item, change));

/** Marks an item as changed by the event's command, so that the answer to the command lists it. */
export const changedBy = ({ metadata }: Recorded) => ({ changedBy: metadata.commandId ?? null });
