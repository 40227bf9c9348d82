// Keeps the entries of the review, with the marks that are known when they take effect.
import type { AccountEvent, Proposal } from '@jointly/domain';
import { orThrow, type Instant } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import type { Tables } from '../tables';
import { describeEntry } from './describe';
import type { Entry } from './documents';
import { markCashTakenBack, replacePrices } from './mark-fold';

export function noteEntry(event: Recorded, opened: Proposal | undefined, tables: Tables): void {
  const entry = describeEntry(event, opened, tables);
  if (!entry) return;
  if (event.type.endsWith('Voided')) {
    // Voiding what still waits is a rejection.
    if (entry.undoes !== undefined && tables.entries.get(entry.undoes)?.isWaiting) return;
    undo(entry.undoes, entry.at, tables);
  }
  tables.entries.put(entry.id, entry);
  if (event.type === 'ItemEntered') markCashTakenBack(entry, event.data['replaces'] as string | undefined, tables);
  if (!opened) putIntoEffect(entry, tables);
}

/** Lets an entry take effect, at once or at its approval. Later entries are compared with it. */
export function putIntoEffect({ id, comparedAs, amount, partyId, priceListId }: Entry, tables: Tables): void {
  const partyAndAmount = `${partyId} ${amount?.minor}`;
  const earlierId = tables.latest.get(partyAndAmount)?.id;
  const rise = priceListId
    ? replacePrices(priceListId, orThrow(partyId, 'the supplier of a price list'), tables)
    : undefined;
  tables.entries.update(id, { isWaiting: false, earlierId, rise });
  if (comparedAs === 'PAYMENT') tables.latest.put(partyAndAmount, { id });
}

/** Marks an entry as undone. If that entry is itself a reversal, the entry that it had undone counts again. */
function undo(id: string | undefined, at: Instant, tables: Tables): void {
  const entry = id && tables.entries.get(id);
  if (!entry) return;
  tables.entries.update(id, { undoneAt: entry.undoneAt ? undefined : at });
  undo(entry.undoes, at, tables);
}

export function followReversals({ type, data, recordedAt }: Recorded<AccountEvent>, tables: Tables): void {
  if (type !== 'ItemPosted') return;
  const { kind, undoes, action, datedAt = recordedAt } = data;
  // What a joint action takes back follows from its own events.
  if (kind !== 'OBLIGATION' || !action) undo(undoes, datedAt, tables);
}
