// Records how the open amount of each item changes by accounting date, so that it can be read for any past date. The
// order of these dates can differ from the order of the log. For example, a payment dated 31 December is entered after
// a bill dated 2 January, and settles it at once. At the end of the year, the payment is still the member's credit.
import { earliest, isIdOf, latest, addTo, type Instant } from '@jointly/kernel';
import type { Posting, RecordedAccountEvent } from '../events';
import { getAccountingDate } from '../state/dates';
import { listMissingChanges, type OpenChange } from './past-settlements';

export interface DatedItem {
  readonly id: string;
  readonly actionId: string | null;
  readonly isWriteOff: boolean;
  readonly openMinor: number;
  /** Its own accounting date, even if that is in a closed year. */
  readonly ownDate: Instant;
  /** The latest date on which its open amount rose. */
  readonly openedAt: Instant;
  /** For an item of a record: the date from which each of its matches counts. */
  readonly matchDates?: Readonly<Record<string, Instant>>;
}

/** Where the items and the changes of their open amounts are kept: in a read model, or in an auditor's replay. */
export interface OpenLedger {
  getItem(id: string): DatedItem;
  updateItem(id: string, dates: Partial<Pick<DatedItem, 'openedAt' | 'matchDates'>>): void;
  addChange(id: string, minor: number, datedAt: Instant): void;
  listChanges(id: string): OpenChange[];
}

export type MatchingEvent = RecordedAccountEvent<
  'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed' | 'DebtsPostponed'
>;
type Match = MatchingEvent['data']['matches'][number];

/** A "record" is a joint action that was entered after it had happened. */
const isOfRecord = (actionId?: string | null): boolean => isIdOf(actionId, 'recordedAction');

/**
 * A record is corrected on its own day, as if it had been right from the start. So nothing becomes open later by it.
 */
const restatesRecord = ({ type, data }: MatchingEvent): boolean =>
  type === 'ItemPosted' && data.kind === 'OBLIGATION' && !data.byDispute && isOfRecord(data.action?.id);

/**
 * Tells the ledger each change of an open amount, with the accounting date from which it counts.
 *
 * The event's `standing` lists the affected items with their new open amounts. Its `matches` are the amounts
 * by which a debit and a credit settle each other. A negative match undoes such a settlement.
 *
 * Call this while the stored items still have their open amounts from before the event.
 */
export function dateOpenAmounts(event: MatchingEvent, ledger: OpenLedger): void {
  const { matches, standing } = event.data;
  const eventDate = event.type === 'ItemPosted' ? getAccountingDate(event) : event.occurredAt;
  const addToOpen = (id: string, minor: number, datedAt: Instant): void => {
    const item = ledger.getItem(id);
    // Nobody owes a write-off.
    if (item.isWriteOff) return;
    ledger.addChange(id, minor, datedAt);
    // `openedAt` is the latest date on which the open amount rose, but never a date after the event. For example, a
    // member pays next year's dues, and the dues are then taken back. The payment is free at once, not only next year.
    const openedAt = earliest(datedAt, event.occurredAt);
    const hasRisen = minor > 0 && !restatesRecord(event);
    if (hasRisen && openedAt > item.openedAt) ledger.updateItem(id, { openedAt });
  };
  const matchedMinorByItem = new Map<string, number>();
  for (const { debit, credit, minor } of matches) {
    addTo(matchedMinorByItem, debit, minor);
    addTo(matchedMinorByItem, credit, minor);
  }
  // The part of a change that no match explains comes from the posting itself, and has the event's date. For example,
  // a new bill of 100 that is matched with 30 at once has 70 open. It gets a row of +100 here, and one of -30 below.
  for (const { itemId, open } of standing) {
    const totalChange = open - ledger.getItem(itemId).openMinor;
    const matchedMinor = matchedMinorByItem.get(itemId) ?? 0;
    const changeByPosting = totalChange + matchedMinor;
    addToOpen(itemId, changeByPosting, eventDate);
  }
  for (const match of matches) {
    const { debit, credit, minor } = match;
    const pair = [ledger.getItem(debit), ledger.getItem(credit)];
    const date = findMatchDate(pair, match, eventDate, restatesRecord(event));
    if (minor > 0) noteMatchDate(pair, match, date, ledger);
    addToOpen(debit, -minor, date);
    addToOpen(credit, -minor, date);
  }
  if (event.type === 'ItemPosted') reviseSettlements(event.data, eventDate, ledger);
}

/** Moves what an item opened or took back to its corrected date. Call this once the stored item has that date. */
export function redateOpenAmounts({ data }: RecordedAccountEvent<'ItemRedated'>, ledger: OpenLedger): void {
  if (!data.openChange) return;
  const { itemId, minor, from } = data.openChange;
  ledger.addChange(itemId, -minor, from);
  ledger.addChange(itemId, minor, data.datedAt);
  if (itemId === data.itemId) ledger.updateItem(itemId, { openedAt: data.datedAt });
  reviseSettlements(data, earliest(from, data.datedAt), ledger);
}

/**
 * `revisedItems` are or were matched with each other. From the date `from` on, only their balance counts as open. The
 * added changes sum to zero, so today's open amounts stay.
 */
function reviseSettlements({ revisedItems }: Pick<Posting, 'revisedItems'>, from: Instant, ledger: OpenLedger): void {
  if (!revisedItems) return;
  const items = revisedItems.map((item) => ({
    ...item,
    ownDate: ledger.getItem(item.itemId).ownDate,
    changes: ledger.listChanges(item.itemId),
  }));
  for (const { itemId, minor, date } of listMissingChanges(items, from)) ledger.addChange(itemId, minor, date);
}

const toKey = ({ debit, credit, by }: Match): string => `${debit} ${credit} ${by}`;

function noteMatchDate(pair: readonly DatedItem[], match: Match, date: Instant, ledger: OpenLedger): void {
  const item = pair.find(({ actionId }) => isOfRecord(actionId));
  if (item) ledger.updateItem(item.id, { matchDates: { ...item.matchDates, [toKey(match)]: date } });
}

/**
 * Returns the accounting date from which a match of two items counts, or its undoing.
 * @param isRestated whether the event corrects a record. Its own date then doesn't matter.
 */
function findMatchDate(pair: readonly DatedItem[], match: Match, eventDate: Instant, isRestated: boolean): Instant {
  // A match with a write-off, or the undoing of one, is a line of this posting. So it has the posting's date.
  if (pair.some(({ isWriteOff }) => isWriteOff)) return eventDate;
  if (match.minor > 0) {
    const bothOpenAt = pair.map(({ openedAt }) => openedAt).reduce(latest);
    return isRestated ? bothOpenAt : latest(eventDate, bothOpenAt);
  }
  // A record undoes a match on the date of that match. Any other undoing counts no earlier than the items' own dates.
  const matchedAt = isRestated ? pair.find(({ matchDates }) => matchDates)?.matchDates?.[toKey(match)] : undefined;
  return matchedAt ?? pair.map(({ ownDate }) => ownDate).reduce(latest, eventDate);
}
