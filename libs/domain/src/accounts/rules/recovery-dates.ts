// A payment recovers a loss on its own day, but never before the write-off. A posting has only one date, so two cases
// need further events, which move its lines:
// - A payment of 28 December is entered after its bill was written off on 10 January. Neither year has a loss or a gain.
// - It takes a written-off bill over from a payment of 10 January. The recovery moves to the old year.
// If the payment is reversed with its own date, the lines move back.
// Likewise, a write-off of December that is withdrawn as a mistake takes January's recovery with it.
import { sortBy, sumBy, uniq } from 'es-toolkit';
import { earliest, latest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, Posting } from '../events';
import { findOriginalItemId, type Item, type Match, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { getAccountingDate } from '../state/dates';
import { isSmallDifference } from '../state/item-ids';
import { requireItemDate } from '../state/items';
import { lossLines } from './lines';
import { describeRevision, listLinkedItems } from './linked-items';
import type { Postings } from './postings';

/** A change of the loss, which moves from a date to that of the write-off. It is below zero for a recovery. */
interface Move {
  readonly from: Instant;
  readonly minor: number;
}

/** Returns the events of the postings, and those that date what is recovered of a loss. */
export function withRecoveryDates({ account, events }: Postings, now: Instant): AccountEvent[] {
  const redatings = events.flatMap(({ data }) => {
    const datedAt = getAccountingDate({ data, occurredAt: now });
    if (data.kind === 'PAYMENT' && data.party.kind === 'MEMBER') return followPayment(account, data, datedAt);
    const isReversedWriteOff = data.kind === 'WRITE_OFF' && data.undoes !== undefined && !isSmallDifference(data);
    return isReversedWriteOff ? followReversal(account, data, datedAt) : [];
  });
  return [...events, ...redatings];
}

/** The items that are matched with an item, or once were. */
const listMatched = (account: OpenAccount, id: string): Item[] =>
  uniq(getMatches(account, id).map(({ debit, credit }) => getOrThrow(account.items, debit === id ? credit : debit)));

/** The items of one kind that settle a bill, or did so once. Those of the present command have no date yet. */
const listSettling = (account: OpenAccount, billId: string, kind: Item['kind']): Item[] =>
  listMatched(account, billId).filter((item) => item.kind === kind && item.postedAt !== undefined);

const sumBetween = (changes: readonly Match[], billId: string, { itemId }: Item): number =>
  sumMinor(changes.filter(({ debit, credit }) => [billId, itemId].every((id) => id === debit || id === credit)));

const followPayment = (account: OpenAccount, payment: Posting, paidAt: Instant): AccountEvent[] =>
  uniq(payment.matches.map(({ debit }) => debit)).flatMap((billId) =>
    listSettling(account, billId, 'WRITE_OFF').flatMap((writeOff) =>
      listMoves(account, payment, paidAt, billId, writeOff).flatMap((move) => redate(account, billId, writeOff, move)),
    ),
  );

/** Moves what later payments recovered to the date on which a write-off is withdrawn, or back if it is restored. */
function followReversal(account: OpenAccount, { itemId }: Posting, datedAt: Instant): AccountEvent[] {
  const writeOff = getOrThrow(account.items, findOriginalItemId(account.items, itemId));
  const sign = writeOff.left > 0 ? 1 : -1;
  return listMatched(account, writeOff.itemId).flatMap(({ itemId: billId }) =>
    listRecoveries(account, billId, writeOff, datedAt).flatMap(({ from, minor }) =>
      redate(account, billId, { ...writeOff, itemId, datedAt }, { from, minor: sign * minor }),
    ),
  );
}

/** What the payments after a date have recovered of a bill. The latest ones did so, since the others found it open. */
function listRecoveries(account: OpenAccount, billId: string, writeOff: Item, after: Instant): Move[] {
  const payments = listSettling(account, billId, 'PAYMENT').filter(
    (item) => item.left > 0 && requireItemDate(item) > after && item.changed.some(({ minor }) => minor < 0),
  );
  let rest = -sumBy(payments, ({ changed }) => sumBetween(changed, billId, writeOff));
  const recoveries: Move[] = [];
  for (const payment of sortBy(payments, [requireItemDate]).toReversed()) {
    const minor = Math.min(rest, sumBetween(getMatches(account, billId), billId, payment));
    if (minor > 0) recoveries.push({ from: requireItemDate(payment), minor });
    rest -= minor;
  }
  return recoveries;
}

function listMoves(
  account: OpenAccount,
  { matches }: Posting,
  paidAt: Instant,
  billId: string,
  writeOff: Item,
): Move[] {
  const sumSettled = (changes: readonly Match[], credit: Item) => sumBetween(changes, billId, credit);
  const writtenOffAt = requireItemDate(writeOff);
  const recoveredAt = latest(paidAt, writtenOffAt);
  const laterPayments = listSettling(account, billId, 'PAYMENT').filter((item) => requireItemDate(item) > recoveredAt);
  const takenOver = laterPayments.map((payment): Move => {
    const settled = sumSettled(getMatches(account, billId), payment);
    // No payment has recovered more than the unused part of the write-off.
    const recoveredBefore = Math.min(writeOff.open, settled - sumSettled(matches, payment));
    return { from: requireItemDate(payment), minor: Math.min(writeOff.open, settled) - recoveredBefore };
  });
  const ownMinor = paidAt < writtenOffAt ? sumSettled(matches, writeOff) : -sumMinor(takenOver);
  return [...takenOver, { from: paidAt, minor: ownMinor }].filter(
    ({ from, minor }) => minor !== 0 && from !== writtenOffAt,
  );
}

function redate(account: OpenAccount, billId: string, writeOff: Item, { from, minor }: Move): AccountEvent[] {
  const { itemId, action } = writeOff;
  if (!action) return [];
  const datedAt = requireItemDate(writeOff);
  const moved = { ...account.whose, itemId, action };
  const onFields = {
    lines: lossLines(account, writeOff, minor),
    openChange: { itemId: billId, minor: -minor, from },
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
