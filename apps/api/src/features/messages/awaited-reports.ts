// Keeps the awaited delivery reports in the log, so that they outlast a restart and every server knows them.
import { sortBy } from 'es-toolkit';
import {
  AwaitDeliveryReport,
  nextTry,
  NoteBidDeadlineMessageLost,
  NotePhoneOrderMessageLost,
  suspiciousLossCount,
  type AwaitedReport,
  type MessagesState,
} from '@jointly/domain';
import type { Installation, ReadModels } from '@jointly/installation';
import { daysAfter, later, type Instant } from '@jointly/kernel';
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
    await takeBack(message, models);
  }
}

/** Takes back what was recorded because the message was sent. Each command has its effect only once. */
export async function takeBack(message: SentText, models: ReadModels): Promise<void> {
  const { personId, messageId, phoneOrders = [], tender } = message;
  const key = `${messageId} lost`;
  for (const order of phoneOrders)
    await sendAsSystem(NotePhoneOrderMessageLost, { ...order, personId }, models, `${key} ${order.wordId}`);
  if (tender?.movedTo) {
    const move = { purchaseId: tender.purchaseId, supplierIds: [personId], closesAt: tender.movedTo };
    await sendAsSystem(NoteBidDeadlineMessageLost, move, models, key);
  }
}

const longestPauseBeforeBinding = 5 * 60_000;

/** A provider is asked at growing intervals. They stay short while an order by phone is about to bind. */
export function isTimeToAsk({ since, phoneOrders = [] }: AwaitedReport, askedAt: Instant | undefined, now: Instant) {
  if (!askedAt || now >= nextTry({ since, triedAt: askedAt })) return true;
  const isAboutToBind = phoneOrders.length > 0 && now < daysAfter(since, 1);
  return isAboutToBind && now >= later(askedAt, longestPauseBeforeBinding);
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
