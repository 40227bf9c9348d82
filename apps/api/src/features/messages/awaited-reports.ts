// A provider of text messages reports later whether a message has arrived. The reports that are still awaited are kept
// in the log, so that they outlast a restart and every server knows them.
// Two things depend on them. An order that an officer took by phone binds a member one day after the member was told of
// it. And a supplier must be told if the deadline of a tender has moved.
import { sortBy } from 'es-toolkit';
import {
  AwaitDeliveryReport,
  CloseDeliveryReport,
  nextTry,
  NoteBidDeadlineMessageLost,
  NotePhoneOrderMessageLost,
  NotePhoneOrderTold,
  RequireDeliveryReport,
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
const daysToWait = 3;

/**
 * Some providers post their reports without a signature, so anybody who knows a message's id could forge its report.
 * The log therefore stores only a hash of the id.
 */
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
 * Begins the day to object for the message's orders by phone.
 * @param toldAt when that day began, if it was before now
 */
export async function recordAsTold(message: SentText, models: ReadModels, toldAt?: Instant): Promise<void> {
  const { personId, phoneOrders = [] } = message;
  for (const order of phoneOrders)
    await sendAsSystem(NotePhoneOrderTold, { ...order, personId, ...ifSet({ toldAt }) }, models);
}

/**
 * Records that a day without a report no longer makes the message count as delivered. Returns false if that was
 * recorded already, if the report is closed, or if nothing depends on the message.
 */
export async function requireReport(message: AwaitedReport, models: ReadModels): Promise<boolean> {
  const { reportId, isRequired, phoneOrders = [], tender } = message;
  if (isRequired || (phoneOrders.length === 0 && !tender?.movedTo)) return false;
  const { events } = await sendAsSystem(RequireDeliveryReport, { reportId }, models);
  return events.length > 0;
}

/** Records the loss in the joint actions that the message was about. Each command has its effect only once. */
export async function recordAsLost(message: AwaitedReport, models: ReadModels): Promise<void> {
  const { personId, messageId, phoneOrders = [] } = message;
  await requireReport(message, models);
  for (const order of phoneOrders)
    await sendAsSystem(NotePhoneOrderMessageLost, { ...order, personId }, models, `${messageId} lost ${order.wordId}`);
  await recordSupplierAsUntold(message, models);
}

/** If the message told a supplier of a moved deadline, this records that the supplier has yet to be told. */
export async function recordSupplierAsUntold({ personId, messageId, tender }: SentText, models: ReadModels) {
  if (!tender?.movedTo) return;
  const move = { purchaseId: tender.purchaseId, supplierIds: [personId], closesAt: tender.movedTo };
  await sendAsSystem(NoteBidDeadlineMessageLost, move, models, `${messageId} lost`);
}

export async function closeIfOverdue({ reportId, since }: AwaitedReport, models: ReadModels): Promise<void> {
  if (models.clock.now() > daysAfter(since, daysToWait)) await sendAsSystem(CloseDeliveryReport, { reportId }, models);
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
