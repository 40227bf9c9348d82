// Keeps the account items up to date: who owes what, what is still open, and who decided. An item is a debt, a payment,
// a write-off or a transfer. An item that a person enters has no effect until it is posted, and may be rejected
// instead.
import {
  getAccountingDate,
  isOfRecord,
  isOutlay,
  makePaymentReference,
  paymentOfDifference,
  absoluteAmount,
} from '@jointly/domain';
import { ifSet, money, sealedAt } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { withSealPlaces } from '../documents';
import { isWriteOff, type ItemDocument } from './documents';
import { describeMovement } from './movements';
import { noteOpenChanges } from './open-ledger';
import type { AccountTables, EventOfType } from './tables';
import { moveItemToOwnDate, moveToOpenYear } from './years/closings';
import { classifyItem, describeOwnBusiness } from './item-kind';

/** Marks an item as changed by the event's command, so that the answer to the command lists it. */
export const changedBy = ({ metadata }: Recorded) => ({ changedBy: metadata.commandId ?? null });

function newItem(event: EventOfType<'ItemEntered' | 'ItemPosted'>, tables: AccountTables): ItemDocument {
  const { itemId: id, party, payer, amount, foreignAmount, aboveLimit, action, undoes, paidAt, dueAt } = event.data;
  // An event without a book is in the association's own.
  const { book: bookId = null, bound: isPaidInAdvance, document: invoiceNumber = null } = event.data;
  const isOwedByParty = amount.minor > 0;
  const takesItemBack = undoes !== undefined;
  // No money moves with a small difference or an exchange difference.
  const evensOutDifference = Boolean(paymentOfDifference(id));

  return {
    id,
    kind: classifyItem(event.data),
    partyId: party.id,
    bookId,
    actionId: action?.id ?? null,
    disputeId: null,
    undoesId: undoes ?? null,
    settlesId: null,
    furtherBillIds: [],
    inFavourOf: isOwedByParty ? 'ASSOCIATION' : 'PARTY',
    amount: absoluteAmount(amount),
    originalAmount: absoluteAmount(amount),
    // `updateOpenAmounts` sets it as soon as the item is posted.
    open: money(0, amount.currency),
    writtenOff: money(0, amount.currency),
    settledAt: null,
    lapsedAt: null,
    dueAt: takesItemBack ? null : (dueAt ?? null),
    paidAt: evensOutDifference ? null : (paidAt ?? null),
    datedAt: getAccountingDate(event),
    belongsAt: null,
    openedAt: getAccountingDate(event),
    recordedAt: event.recordedAt,
    invoiceNumber,
    billReference: isOwedByParty ? makePaymentReference(id) : null,
    isReserved: isPaidInAdvance === true,
    status: 'POSTED',
    reference: null,
    reason: null,
    enteredById: null,
    decidedById: null,
    since: event.sequence,
    // Fields that follow a spread are added one by one, which is slow. So all spreads come last.
    ...changedBy(event),
    ...describeOwnBusiness(event.data),
    ...describeMovement(event, tables),
    // The other parts of joint actions, such as joint runs, are not shown.
    ...(action?.part?.startsWith('booking_') && { bookingId: action.part }),
    ...(isOutlay(event.data) && { isOutlay: true }),
    ...ifSet({ payerId: payer?.id, aboveLimit, isReturned: event.data.isReturned }),
    ...(payer?.kind === 'BOOK' && { payingBook: payer.id }),
    ...(foreignAmount && { foreignAmount, worth: Math.abs(amount.minor) }),
  };
}

/** Stores an item that one person has entered. It has no effect until it is posted. */
export function enterItem(event: EventOfType<'ItemEntered'>, tables: AccountTables): void {
  const { itemId, meantFor = null, alsoFor = [], takesUp, countsFrom, replaces } = event.data;
  const { reference = null, reason = null, evidence, correctedFrom, isPartOfRow } = event.data;
  // A correction inherits the evidence of the entry that it replaces, unless that entry was another party's.
  const replacesOtherPartysEntry = event.data.movedFrom !== undefined;
  const inheritedEvidence =
    replaces && !replacesOtherPartysEntry ? tables.items.getOrThrow(replaces).evidence : undefined;
  const entry: Partial<ItemDocument> = {
    status: 'ENTERED',
    enteredById: event.metadata.actor,
    settlesId: meantFor,
    furtherBillIds: alsoFor,
    reference: withSealPlaces(reference, event),
    reason: withSealPlaces(reason, event),
    ...ifSet({
      takesUp,
      isPartOfRow,
      countedAt: countsFrom,
      replacesId: replaces,
      evidence: withSealPlaces(evidence, event) ?? inheritedEvidence,
      correctedFrom: withSealPlaces(correctedFrom, event),
    }),
  };
  tables.items.put(itemId, Object.assign(newItem(event, tables), entry));
  if (replaces) tables.items.update(replaces, { correctionId: itemId });
}

/** Stores an item as posted, so that it takes effect. An item from a joint action was not entered first. */
export function postItem(event: EventOfType<'ItemPosted'>, tables: AccountTables): void {
  const { itemId, undoes, amount, lines } = event.data;
  const enteredItem = tables.items.get(itemId);
  const date = getAccountingDate(event);
  // A date in a closed year moves to the first open day. A posting without lines changes no balance, so it stays.
  const changesBalances = lines.length > 0;
  const dates = changesBalances ? moveToOpenYear(date, event, tables) : { datedAt: date };
  const item: ItemDocument = enteredItem
    ? { ...enteredItem, status: 'POSTED', decidedById: event.metadata.actor, recordedAt: event.recordedAt }
    : newItem(event, tables);
  tables.items.put(itemId, Object.assign(item, dates));
  // If the item evens out a small difference or an exchange difference, this is the payment that it came with.
  const paymentId = paymentOfDifference(itemId);
  if (undoes !== undefined) reduceAmount(undoes, Math.abs(amount.minor), event.data.isReturned === true, tables);
  else if (paymentId) tables.items.update(paymentId, { differenceId: itemId });
}

/** An item of a closed year keeps its date until that year is reopened, so that its auditor sees what was signed. */
export function redateItem(event: EventOfType<'ItemRedated'>, tables: AccountTables): void {
  tables.items.update(event.data.itemId, { correctedDate: event.data.datedAt });
  noteOpenChanges(event, tables);
  moveItemToOwnDate(event.data.itemId, event, tables);
}

/** Takes back a part of an item. If the item is itself a reversal, what it had taken back is restored. */
function reduceAmount(id: string, minor: number, isReturned: boolean, tables: AccountTables): void {
  const { amount, undoesId, wasReturned } = tables.items.getOrThrow(id);
  tables.items.update(id, { amount: money(amount.minor - minor, amount.currency) });
  if (undoesId !== null) reduceAmount(undoesId, -minor, isReturned, tables);
  else if (isReturned || wasReturned) tables.items.update(id, { wasReturned: isReturned && minor > 0 });
}

export function rejectItem(event: EventOfType<'ItemRejected'>, tables: AccountTables): void {
  tables.items.update(event.data.itemId, {
    status: 'REJECTED',
    decidedById: event.metadata.actor,
    ...changedBy(event),
    reason: sealedAt(event.data.reason, event),
  });
}

/**
 * Updates the open amounts of the items that the event may have changed. The event's `standing` lists these items, each
 * with its amounts after the event. A write-off has no open amount, since nobody owes it.
 */
export function updateOpenAmounts(
  event: EventOfType<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed' | 'DebtsPostponed'>,
  tables: AccountTables,
): void {
  const { data, occurredAt } = event;
  // This records the changes by their accounting dates. It needs the old open amounts, so it comes first.
  noteOpenChanges(event, tables);
  const paidAt = 'paidAt' in data ? data.paidAt : undefined;
  const happenedAt = paidAt ?? occurredAt;
  // A correction that is dated back has the time of its entry in `countsFrom`. If it frees a payment, the refund is
  // owed only from then. This does not apply to joint actions that were recorded afterwards.
  const freedAt = event.type === 'ItemPosted' && !isOfRecord(event.data) && event.data.undoes && event.data.countsFrom;
  for (const { itemId, open: unmatchedMinor, lost: writtenOffMinor = 0, dueAt } of data.standing) {
    const item = tables.items.getOrThrow(itemId);
    const open = isWriteOff(item) ? 0 : unmatchedMinor;
    tables.items.put(itemId, {
      ...item,
      open: money(open, item.open.currency),
      writtenOff: money(writtenOffMinor, item.open.currency),
      ...(freedAt && open > item.open.minor && { freedAt }),
      dueAt: dueAt ?? null,
      settledAt: open > 0 ? null : (item.settledAt ?? happenedAt),
      ...changedBy(event),
    });
  }
}

/** Ends the reservation of the advances and deposits for a joint action. The event's `standing` lists all of them. */
export function freeAdvances(event: EventOfType<'AdvancesFreed'>, tables: AccountTables): void {
  const { action, standing } = event.data;
  updateOpenAmounts(event, tables);
  for (const { itemId } of standing.filter((item) => item.action?.id === action.id))
    tables.items.update(itemId, { isReserved: false });
}
