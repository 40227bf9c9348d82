// Keeps the loss from a write-off in the right accounting period. A posting has only one date, but one that is dated
// back can change the loss on other days too. `ItemRedated` events then move a part of the loss between such a day and
// that of the write-off, until the books show on each day what `DailyLoss` calculates for it. For example:
// - A payment of 28 December is entered after its bill was written off on 10 January. Without a move, the old year
//   would show a gain and the new year a loss. With it, neither has one.
// - A write-off of December is withdrawn with its own date, after a payment of January. Again, neither year has one.
import { clamp, union, uniq } from 'es-toolkit';
import { earliest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import { associationBook } from '../../framework/streams';
import type { Posting } from '../events';
import { findOriginalItemId, type Item, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { getAccountingDate } from '../state/dates';
import { requireItemDate, type LossChange } from '../state/items';
import { isLossItem, withLossChanges, type LossEvent } from '../state/losses';
import { DailyLoss, sumUntil } from './daily-loss';
import { lossLines } from './lines';
import { describeRevision, listLinkedItems } from './linked-items';
import type { Postings } from './postings';

/** Returns the events of the postings, and those that give each day its right loss. */
export function withLossDates({ account, events }: Pick<Postings, 'account' | 'events'>, now: Instant): LossEvent[] {
  const touchedIds = uniq(events.flatMap(({ data }) => listTouchedIds(account, data)));
  const writeOffs = touchedIds.flatMap((id) => [getOrThrow(account.items, id), ...listMatched(account, id)]);
  const allEvents: LossEvent[] = [...events];
  const postedFrom = events.map(({ data }) => getAccountingDate({ data, occurredAt: now })).reduce(earliest, now);
  for (const { itemId } of uniq(writeOffs.filter(isLossItem)))
    allEvents.push(...correctLoss(withDatesOf(account, allEvents, now), itemId, postedFrom));
  return allEvents;
}

/** Gives the items the dates and losses that they will have once these events are recorded. */
function withDatesOf(account: OpenAccount, events: readonly LossEvent[], now: Instant): OpenAccount {
  let { items } = account;
  for (const event of events) {
    const datedAt = getAccountingDate({ data: event.data, occurredAt: now });
    if (event.type === 'ItemPosted') items = updateOrThrow(items, event.data.itemId, { datedAt });
    items = withLossChanges(items, event, datedAt);
  }
  return { ...account, items };
}

const listTouchedIds = ({ items }: OpenAccount, { itemId, matches }: Posting): string[] => [
  findOriginalItemId(items, itemId),
  ...matches.flatMap(({ debit, credit }) => [debit, credit]),
];

/** The items that are matched with an item, or once were. */
const listMatched = (account: OpenAccount, id: string): Item[] =>
  uniq(getMatches(account, id).map(({ debit, credit }) => getOrThrow(account.items, debit === id ? credit : debit)));

/** Collects the write-offs that have or had a bill in common with this one, and all their bills. */
function collectGroup(account: OpenAccount, writeOffId: string) {
  const writeOffs = new Set([getOrThrow(account.items, writeOffId)]);
  const bills = new Set<Item>();
  // The loop also visits the write-offs that it adds.
  for (const { itemId } of writeOffs)
    for (const bill of listMatched(account, itemId)) {
      bills.add(bill);
      for (const other of listMatched(account, bill.itemId).filter(isLossItem)) writeOffs.add(other);
    }
  return { writeOffs: [...writeOffs], bills: [...bills] };
}

/**
 * Returns the events that correct the dates of the loss in this write-off's group.
 * @param postedFrom the earliest date of the command's postings, from which they have changed what was open
 */
function correctLoss(account: OpenAccount, writeOffId: string, postedFrom: Instant): LossEvent[] {
  const { writeOffs, bills } = collectGroup(account, writeOffId);
  const bill = bills.at(-1);
  // A write-off that this command posts has no `postedAt` yet.
  const writeOff = writeOffs.find(({ postedAt }) => postedAt !== undefined);
  if (!writeOff || !bill) return [];
  const booked = writeOffs.flatMap(({ losses = [] }) => losses);
  const moves = listMoves(booked, new DailyLoss(account, bills, writeOffs));
  return moves.flatMap((move) => {
    const changedFrom = [move.at, requireItemDate(writeOff)].reduce(earliest, postedFrom);
    return redate(account, writeOff, move, { billId: bill.itemId, changedFrom });
  });
}

/**
 * Lists for each date how much more the books add to the loss than they should. These amounts add up to zero. For a
 * bill of 100 in the first example above, they are −100 on 28 December and 100 on 10 January.
 */
function listMoves(booked: readonly LossChange[], dailyLoss: DailyLoss): LossChange[] {
  const dates = union(
    dailyLoss.dates,
    booked.map(({ at }) => at),
  ).sort();
  // A write-off may cover less than it could, for example only an increase. The daily loss is then only a limit.
  const isOnlyLimit = dates.slice(-1).some((date) => dailyLoss.on(date) !== sumMinor(booked));
  const excesses = dates.slice(0, -1).map((date) => {
    const loss = sumUntil(booked, date);
    return loss - (isOnlyLimit ? clamp(loss, 0, dailyLoss.on(date)) : dailyLoss.on(date));
  });
  return dates.map((at, index) => ({ at, minor: (excesses[index] ?? 0) - (excesses[index - 1] ?? 0) }));
}

/** Moves a change of the loss: one event takes it OFF its date, and one puts it ON that of the write-off. */
function redate(
  account: OpenAccount,
  writeOff: Item,
  { at: from, minor }: LossChange,
  { billId, changedFrom }: { readonly billId: string; readonly changedFrom: Instant },
): LossEvent[] {
  const { whose } = account;
  const { itemId, action = { kind: 'book', id: whose.book ?? associationBook } } = writeOff;
  const datedAt = requireItemDate(writeOff);
  if (minor === 0 || from === datedAt) return [];
  const moved = { ...whose, itemId, action };
  const onFields = {
    lines: lossLines(account, writeOff, minor),
    openChange: { itemId: billId, minor: -minor, from },
    ...describeRevision(listLinkedItems(account, [billId], changedFrom)),
  };
  return [
    {
      type: 'ItemRedated',
      data: { ...moved, step: 'OFF', datedAt: from, lines: lossLines(account, writeOff, -minor) },
    },
    { type: 'ItemRedated', data: { ...moved, step: 'ON', datedAt, ...onFields } },
  ];
}
