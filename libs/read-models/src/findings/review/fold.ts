// Stores the entries of the auditor's review: what people entered or proposed about money. A proposed entry waits until
// it is approved. Then it takes effect, and counts until it is reversed or voided.
import type { AccountEvent, Proposal } from '@jointly/domain';
import { orThrow, type Instant } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import type { Tables } from '../tables';
import { describeEntry } from './describe';
import type { Entry } from './documents';
import { markCashTakenBack, replacePrices } from './mark-fold';

/** Stores the entry for an event, if the review lists such events. `proposal` is set if the event opens a proposal. */
export function noteEntry(event: Recorded, proposal: Proposal | undefined, tables: Tables): void {
  const entry = describeEntry(event, proposal, tables);
  if (!entry) return;
  if (event.type.endsWith('Voided')) {
    // Voiding an entry that still waits for approval only rejects it. It never counted, so no reversal is listed.
    if (entry.undoes !== undefined && tables.entries.get(entry.undoes)?.isWaiting) return;
    undo(entry.undoes, entry.at, tables);
  }
  tables.entries.put(entry.id, entry);
  if (event.type === 'ItemEntered') markCashTakenBack(entry, event.data['replaces'] as string | undefined, tables);
  if (!proposal) putIntoEffect(entry, tables);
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

/**
 * Switches an entry between counting and undone. Reversals form a chain through `undoes`, and each entry along it
 * switches too. So undoing a reversal makes the original count again.
 */
function undo(id: string | undefined, at: Instant, tables: Tables): void {
  const entry = id && tables.entries.get(id);
  if (!entry) return;
  const countsAgain = Boolean(entry.undoneAt);
  tables.entries.update(id, { undoneAt: countsAgain ? undefined : at });
  undo(entry.undoes, at, tables);
}

/** A cost's entry has the id of its item, and moves to a corrected day with it. */
export function followCorrectedDays({ type, data }: Recorded<AccountEvent>, { entries }: Tables): void {
  if (type === 'ItemRedated' && entries.get(data.itemId)) entries.update(data.itemId, { datedAt: data.datedAt });
}

/** Marks an entry as undone when its reversal is posted to an account. */
export function followReversals({ type, data, recordedAt }: Recorded<AccountEvent>, tables: Tables): void {
  if (type !== 'ItemPosted') return;
  const { kind, undoes, action, datedAt = recordedAt } = data;
  // The obligations of a joint action are skipped. Its own events, such as a voiding, undo their entries.
  const isObligationOfAction = kind === 'OBLIGATION' && Boolean(action);
  if (!isObligationOfAction) undo(undoes, datedAt, tables);
}
