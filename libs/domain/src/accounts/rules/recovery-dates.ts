// A payment recovers a loss on its own day, but never before the write-off. A posting has only one date, so two cases
// need further events, which move its lines:
// - A payment of 28 December is entered after its bill was written off on 10 January. Neither year has a loss or a gain.
// - It takes a written-off bill over from a payment of 10 January. The recovery moves to the old year.
// If the payment is reversed with its own date, the lines move back.
import { uniq } from 'es-toolkit';
import { earliest, latest, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, Posting } from '../events';
import type { Item, Match, OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { getAccountingDate } from '../state/dates';
import { requireItemDate } from '../state/items';
import { lossLines } from './lines';
import { describeRevision, listLinkedItems } from './linked-items';
import type { Postings } from './postings';

/** A change of the loss, which moves from a date to that of the write-off. It is below zero for a recovery. */
interface Move {
  readonly from: Instant;
  readonly minor: number;
}

/** Returns the events of the postings, and those that date what a member's payments among them recover. */
export function withRecoveryDates({ account, events }: Postings, now: Instant): AccountEvent[] {
  const payments = events.filter(({ data }) => data.kind === 'PAYMENT' && data.party.kind === 'MEMBER');
  const redatings = payments.flatMap(({ data }) => {
    const paidAt = getAccountingDate({ data, occurredAt: now });
    return uniq(data.matches.map(({ debit }) => debit)).flatMap((billId) =>
      listCredits(account, billId, 'WRITE_OFF').flatMap((writeOff) =>
        listMoves(account, data, paidAt, billId, writeOff).flatMap((move) => redate(account, billId, writeOff, move)),
      ),
    );
  });
  return [...events, ...redatings];
}

/** The items of one kind that settle a bill, or did so once. Those of the present command have no date yet. */
const listCredits = (account: OpenAccount, billId: string, kind: Item['kind']): Item[] =>
  uniq(getMatches(account, billId).map(({ credit }) => getOrThrow(account.items, credit))).filter(
    (credit) => credit.kind === kind && credit.postedAt !== undefined,
  );

function listMoves(
  account: OpenAccount,
  { matches }: Posting,
  paidAt: Instant,
  billId: string,
  writeOff: Item,
): Move[] {
  const sumSettled = (changes: readonly Match[], { itemId }: Item) =>
    sumMinor(changes.filter(({ debit, credit }) => debit === billId && credit === itemId));
  const writtenOffAt = requireItemDate(writeOff);
  const recoveredAt = latest(paidAt, writtenOffAt);
  const laterPayments = listCredits(account, billId, 'PAYMENT').filter((item) => requireItemDate(item) > recoveredAt);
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
