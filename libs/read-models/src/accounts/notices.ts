// A member can report that it has paid a bill, before an officer has entered the payment. This file keeps the latest
// such notice with each bill.
import type { AccountEvent } from '@jointly/domain';
import { ifSet, orThrow, sealedAt } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { dataWithSealPlaces, type FoldsInto } from '../documents';
import type { ItemDocument } from './documents';
import type { AccountTables, EventOfType } from './tables';
import { changedBy } from './items';
import { noteDismissal } from './outflows/fold';

type Notice = NonNullable<ItemDocument['paymentNotice']>;
type NoticeEvent = Extract<AccountEvent, { type: 'PaymentReported' | `PaymentNotice${string}` }>;

const requireNotice = (bill: ItemDocument): Notice => orThrow(bill.paymentNotice, 'the notice of payment of a bill');

function changeNotice(event: Recorded<NoticeEvent>, tables: AccountTables, change: Partial<Notice>): void {
  tables.items.update(event.data.itemId, (bill) => ({
    paymentNotice: { ...requireNotice(bill), ...change },
    ...changedBy(event),
  }));
}

export const noticeFolds: FoldsInto<AccountTables, NoticeEvent> = {
  PaymentReported: (event, tables) => {
    const { itemId, amount, paidAt, through, isCorrection } = event.data;
    // A notice can pause the bill's reminders. A correction without a pause of its own keeps that of the old notice.
    const correctedNotice = isCorrection ? tables.items.getOrThrow(itemId).paymentNotice : undefined;
    const pauseEndsAt = event.data.pauseEndsAt ?? correctedNotice?.pauseEndsAt ?? null;
    const { reference = null, evidence } = dataWithSealPlaces(event);
    const paymentNotice: Notice = {
      status: 'OPEN',
      amount,
      paidAt,
      through,
      pauseEndsAt,
      reason: null,
      reference,
      ...ifSet({ evidence }),
      reportedAt: event.recordedAt,
      reportedById: event.metadata.actor,
    };
    tables.items.update(itemId, { paymentNotice, ...changedBy(event) });
  },
  PaymentNoticeWithdrawn: (event, tables) => changeNotice(event, tables, { status: 'WITHDRAWN', pauseEndsAt: null }),
  PaymentNoticeDismissed: (event, tables) => {
    changeNotice(event, tables, {
      status: 'DISMISSED',
      pauseEndsAt: null,
      reason: sealedAt(event.data.reason, event),
      dismissedAt: event.recordedAt,
    });
    noteDismissal(event, tables.items.getOrThrow(event.data.itemId), tables);
  },
};

const noticeByPaymentStatus: Readonly<Record<ItemDocument['status'], Partial<Notice>>> = {
  ENTERED: { status: 'ENTERED' },
  POSTED: { status: 'CONFIRMED', pauseEndsAt: null },
  REJECTED: { status: 'OPEN' },
};

/** Updates the notices that a payment answers, when that payment is entered, posted or rejected. */
export function updateAnsweredNotices(
  event: EventOfType<'ItemEntered' | 'ItemPosted' | 'ItemRejected'>,
  tables: AccountTables,
): void {
  const { takesUp: billIds = [], status } = tables.items.getOrThrow(event.data.itemId);
  const change = noticeByPaymentStatus[status];
  for (const id of billIds)
    tables.items.update(id, (bill) => ({ paymentNotice: { ...requireNotice(bill), ...change } }));
}
