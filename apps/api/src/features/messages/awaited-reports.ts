// Keeps the awaited delivery reports in the log, so that they outlast a restart and every server knows them.
import { sortBy } from 'es-toolkit';
import {
  AwaitDeliveryReport,
  nextTry,
  NoteBidDeadlineMessageLost,
  NotePhoneOrderMessageLost,
  NotePhoneOrderTold,
  orderRoundStream,
  suspiciousLossCount,
  type AwaitedReport,
  type MessagesState,
} from '@jointly/domain';
import type { Installation, ReadModels } from '@jointly/installation';
import { daysAfter, ifSet, later, type Instant } from '@jointly/kernel';
import type { Receipt } from '@jointly/messages';
import { sendAsSystem } from '../../core/commands/as-system';
import type { DeliveryParts } from './hand-over';

type SentText = Omit<AwaitedReport, 'reportId' | 'since'>;

/** Networks try for a few days to reach a telephone. */
export const daysToWait = 3;

/** Posted reports are not signed, so a reader of the log could forge one with the id itself. */
export const hashPostedId = (id: string, { keys }: Installation): string =>
  keys.secrets.fingerprint(`delivery report ${id}`);

/** Records that a report on this message will follow, if its provider gives any. */
export async function awaitReport(
  { reportId: id }: Receipt,
  message: SentText,
  models: ReadModels,
  { installation, log }: Omit<DeliveryParts, 'letters'>,
): Promise<void> {
  if (!id) return;
  const reportId = installation.channels.PHONE?.fetchReport ? id : hashPostedId(id, installation);
  try {
    const { refusal } = await sendAsSystem(AwaitDeliveryReport, { ...message, reportId }, models);
    if (refusal) throw new Error(refusal.message);
  } catch (err) {
    // This happens while an older server shares the log. A loss would go unnoticed, so nobody counts as told.
    log.warn({ err }, 'a delivery report can’t be awaited');
    await recordSupplierAsUntold(message, models);
  }
}

/**
 * Lets the message's orders by phone bind a day after it was sent.
 * @param sentAt absent for a message that was sent just now
 */
export async function recordAsTold(message: SentText, models: ReadModels, sentAt?: Instant): Promise<void> {
  const { personId, phoneOrders = [] } = message;
  for (const order of phoneOrders)
    await sendAsSystem(NotePhoneOrderTold, { ...order, personId, ...ifSet({ sentAt }) }, models);
}

/** Counts an awaited message as delivered. Its orders by phone bind at once if their day to object is over. */
export async function recordAsDelivered(message: AwaitedReport, models: ReadModels, { executor }: Installation) {
  await recordAsTold(message, models, message.since);
  for (const { roundId } of message.phoneOrders ?? [])
    await executor.recordDueDeadlines(orderRoundStream(models.association, roundId));
}

/** Records the loss in the joint actions that the message was about. Each command has its effect only once. */
export async function recordAsLost(message: SentText, models: ReadModels): Promise<void> {
  const { personId, messageId, phoneOrders = [] } = message;
  for (const order of phoneOrders)
    await sendAsSystem(NotePhoneOrderMessageLost, { ...order, personId }, models, `${messageId} lost ${order.wordId}`);
  await recordSupplierAsUntold(message, models);
}

export async function recordSupplierAsUntold({ personId, messageId, tender }: SentText, models: ReadModels) {
  if (!tender?.movedTo) return;
  const move = { purchaseId: tender.purchaseId, supplierIds: [personId], closesAt: tender.movedTo };
  await sendAsSystem(NoteBidDeadlineMessageLost, move, models, `${messageId} lost`);
}

export const isDayOld = ({ since }: AwaitedReport, now: Instant): boolean => now >= daysAfter(since, 1);

const longestPauseForOrders = 60 * 60_000;

/** A provider is asked at growing intervals. For an order by phone, it is also asked when the day to object ends. */
export function isTimeToAsk(message: AwaitedReport, askedAt: Instant | undefined, now: Instant): boolean {
  const { since, phoneOrders = [] } = message;
  if (!askedAt || now >= nextTry({ since, triedAt: askedAt })) return true;
  if (phoneOrders.length === 0) return false;
  const hasDayJustEnded = isDayOld(message, now) && !isDayOld(message, askedAt);
  return hasDayJustEnded || now >= later(askedAt, longestPauseForOrders);
}

/**
 * Says why text messages are lost, unless one has arrived since. A telephone that is switched off is no fault.
 * @param states the reports of all associations, which share the provider
 */
export function explainLosses(states: readonly MessagesState[], now: Instant): string | undefined {
  const isCurrent = (at: Instant) =>
    now < daysAfter(at, daysToWait) && states.every(({ arrivedAt = at }) => arrivedAt <= at);
  const allLosses = states.flatMap(({ losses = [] }) => losses);
  const losses = sortBy(allLosses, ['at']).filter(({ at }) => isCurrent(at));
  const loss = losses.findLast(({ isAboutRecipient }) => !isAboutRecipient || losses.length >= suspiciousLossCount);
  return loss && `A text message was lost at ${loss.at}, and none has arrived since: ${loss.reason}`;
}
