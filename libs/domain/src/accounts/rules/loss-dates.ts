// A posting has only one date, but an entry that is dated back can change a loss on other days too. Further events then
// move a part of the loss between such a day and that of the write-off. There are two rules:
// - A payment of 28 December takes a written-off bill over from a payment of 10 January. The recovery moves to the old
//   year.
// - On no day is a loss below zero, or above what was written off by then. So a payment from before the write-off is no
//   gain, and a write-off that is withdrawn with its own date leaves nothing in either year.
import { clamp, sumBy, uniq } from 'es-toolkit';
import { earliest, latest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, Posting } from '../events';
import type { Item, Match, OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { getAccountingDate } from '../state/dates';
import { billsOfDebt } from '../state/debts';
import { requireItemDate } from '../state/items';
import { listLossChanges, withLossChanges, type LossEvent } from '../state/losses';
import { lossLines } from './lines';
import { describeRevision, listLinkedItems } from './linked-items';
import type { Postings } from './postings';

/** A change of the loss, which moves from a date to that of the write-off. It is below zero for a recovery. */
interface Move {
  readonly from: Instant;
  readonly minor: number;
  readonly limitsLoss?: true;
}

/** Returns the events of the postings, and those that give each day its right loss. */
export function withLossDates({ account, events }: Postings, now: Instant): AccountEvent[] {
  const findDate = ({ data }: LossEvent) => getAccountingDate({ data, occurredAt: now });
  const withChanges = (before: OpenAccount, added: readonly LossEvent[]): OpenAccount => ({
    ...before,
    items: added.reduce((items, event) => withLossChanges(items, event, findDate(event)), before.items),
  });
  const allEvents = [...events, ...events.flatMap((event) => moveRecoveries(account, event.data, findDate(event)))];
  const changes = allEvents.flatMap((event) => listLossChanges(account.items, event, findDate(event)));
  let current = withChanges(account, allEvents);
  for (const writeOffId of uniq(changes.map(([id]) => id))) {
    const limits = limitLoss(current, writeOffId);
    current = withChanges(current, limits);
    allEvents.push(...limits);
  }
  return allEvents;
}

/** The items that are matched with an item, or once were. */
const listMatched = (account: OpenAccount, id: string): Item[] =>
  uniq(getMatches(account, id).map(({ debit, credit }) => getOrThrow(account.items, debit === id ? credit : debit)));

/** The items of one kind that settle a bill, or did so once. Those of the present command have no date yet. */
const listSettling = (account: OpenAccount, billId: string, kind: Item['kind']): Item[] =>
  listMatched(account, billId).filter((item) => item.kind === kind && item.postedAt !== undefined);

function moveRecoveries(account: OpenAccount, posting: Posting, paidAt: Instant): LossEvent[] {
  if (posting.kind !== 'PAYMENT' || posting.party.kind !== 'MEMBER') return [];
  return uniq(posting.matches.map(({ debit }) => debit)).flatMap((billId) =>
    listSettling(account, billId, 'WRITE_OFF').flatMap((writeOff) =>
      listTakenOver(account, posting, latest(paidAt, requireItemDate(writeOff)), billId, writeOff).flatMap((move) =>
        redate(account, billId, writeOff, move),
      ),
    ),
  );
}

/** Lists the recoveries that a payment takes over from later ones, and then their sum on its own date. */
function listTakenOver(
  account: OpenAccount,
  { matches }: Posting,
  at: Instant,
  billId: string,
  writeOff: Item,
): Move[] {
  const sumSettled = (changes: readonly Match[], { itemId }: Item) =>
    sumMinor(changes.filter(({ debit, credit }) => debit === billId && credit === itemId));
  const laterPayments = listSettling(account, billId, 'PAYMENT').filter((item) => requireItemDate(item) > at);
  const takenOver = laterPayments.map((payment): Move => {
    const settled = sumSettled(getMatches(account, billId), payment);
    // No payment has recovered more than the unused part of the write-off.
    const recoveredBefore = Math.min(writeOff.open, settled - sumSettled(matches, payment));
    return { from: requireItemDate(payment), minor: Math.min(writeOff.open, settled) - recoveredBefore };
  });
  return [...takenOver, { from: at, minor: -sumMinor(takenOver) }];
}

/**
 * Keeps the loss on a write-off's debt within its limits on each day. It starts from the loss without earlier moves of
 * this kind, so those are taken back once their cause is gone.
 */
function limitLoss(account: OpenAccount, writeOffId: string): LossEvent[] {
  const bills = uniq(listMatched(account, writeOffId).flatMap((bill) => billsOfDebt(account.items, bill)));
  const writeOffs = uniq(bills.flatMap(({ itemId }) => listMatched(account, itemId))).filter(({ losses }) => losses);
  const recorded = writeOffs.find(({ postedAt }) => postedAt !== undefined);
  const bill = recorded && listMatched(account, recorded.itemId).at(-1);
  if (!recorded || !bill) return [];
  const changes = writeOffs.flatMap(({ losses = [] }) => losses);
  const billed = sumBy(bills, ({ minor }) => Math.abs(minor));
  const dates = uniq(changes.map(({ at }) => at)).sort();
  const excesses = dates.map((date) => {
    const soFar = changes.filter(({ at }) => at <= date);
    const most = clamp(
      sumBy(soFar, ({ approved = 0 }) => approved),
      0,
      billed,
    );
    return sumMinor(soFar) - clamp(sumMinor(soFar.filter(({ isLimit }) => !isLimit)), 0, most);
  });
  return dates.flatMap((from, index) => {
    const minor = (excesses[index] ?? 0) - (excesses[index - 1] ?? 0);
    return redate(account, bill.itemId, recorded, { from, minor, limitsLoss: true });
  });
}

function redate(account: OpenAccount, billId: string, writeOff: Item, { from, minor, ...mark }: Move): LossEvent[] {
  const { itemId, action } = writeOff;
  const datedAt = requireItemDate(writeOff);
  if (!action || minor === 0 || from === datedAt) return [];
  const moved = { ...account.whose, itemId, action };
  const onFields = {
    lines: lossLines(account, writeOff, minor),
    openChange: { itemId: billId, minor: -minor, from },
    ...mark,
    ...describeRevision(listLinkedItems(account, [billId], earliest(from, datedAt))),
  };
  return [
    {
      type: 'ItemRedated',
      data: { ...moved, step: 'OFF', datedAt: from, lines: lossLines(account, writeOff, -minor) },
    },
    { type: 'ItemRedated', data: { ...moved, step: 'ON', datedAt, ...onFields } },
  ];
}
