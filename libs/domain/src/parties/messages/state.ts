// The messages that a person got, and how the person wants to get them.
import { days, ifSet, later, millisecondsBetween, type Instant } from '@jointly/kernel';
import { evolveByType } from '../../framework/fold-table';
import type { Contact } from '../../party-states/contact/state';
import { messageChoice, type DeliveryReportAwaited, type MessageEvent } from './events';
import type { FieldValues } from '../../framework/schemas';

/** The newest message to a person. */
export interface Message {
  readonly messageId: string;
  /** The keys of the tasks that it names. */
  readonly about: readonly string[];
  /** When a server first tried to send it. */
  readonly since: Instant;
  /** When a server last tried to send it. */
  readonly triedAt: Instant;
  /** Whether nothing has to be sent any more. */
  readonly isDone: boolean;
  /** Set if the address does not exist. */
  readonly isRefused?: true;
  /** Set if nothing had to be sent, because the tasks waited before messages began, or were done meanwhile. */
  readonly isOld: boolean;
}

/** A text message whose provider has not reported yet. */
export type AwaitedReport = FieldValues<typeof DeliveryReportAwaited.schema.properties> & {
  readonly since: Instant;
  /** Usually a message counts as delivered after a day without a report. Once this is set, only a report decides. */
  readonly isRequired?: true;
};

/** So many losses in a row point to the installation, even if the provider blames each telephone. */
export const suspiciousLossCount = 5;

export interface MessagesState {
  /** Only an association's stream "reports" has these three fields. `losses` has the newest ones since `arrivedAt`. */
  readonly awaited?: readonly AwaitedReport[];
  readonly arrivedAt?: Instant;
  readonly losses?: readonly { readonly at: Instant; readonly reason: string; readonly isAboutRecipient: boolean }[];
  /** The id of the log for which sending has begun. Only the stream "main", which belongs to no person, has it. */
  readonly begun?: string;
  readonly last?: Message;
  /** The newest message that is done. It is kept while `last` is still to be sent. */
  readonly lastDone?: Message;
  /** When it became known that a contact does not exist. */
  readonly refusedAt?: { readonly [Which in Contact]?: Instant };
  /** Set if a message was lost after it was handed over, until the next one is sent. */
  readonly hasLostMessage?: true;
  /** The short links of the newest text messages. */
  readonly links?: readonly { readonly code: string; readonly path: string }[];
  readonly choice: FieldValues<typeof messageChoice>;
}

export const noMessages: MessagesState = { choice: { stopped: [] } };

/** A message that can't be delivered is given up after this time. */
const deliveryPeriod = days(1);

/** Whether a message is still to be sent. */
export const isStillToBeSent = ({ isDone, since }: Message, now: Instant): boolean =>
  !isDone && now < later(since, deliveryPeriod);

/** When a message that was not sent may be tried again: after 1, 4, 16 minutes and so on. */
export const nextTry = ({ since, triedAt }: Pick<Message, 'since' | 'triedAt'>): Instant =>
  later(triedAt, Math.max(60_000, 3 * millisecondsBetween(since, triedAt)));

/** The newest message that reached the person, or that did not have to be sent. */
export const findLastDoneMessage = ({ last, lastDone }: MessagesState): Message | undefined =>
  last?.isDone ? last : lastDone;

/** The number of short links that are kept for a person. An older link opens the home page. */
const linksKept = 30;

const listOtherReports = ({ awaited = [] }: MessagesState, id: string) =>
  awaited.filter(({ reportId }) => reportId !== id);

export const evolveMessages = evolveByType<MessagesState, MessageEvent>({
  MessagesBegun: (state, { data: { log: begun } }) => ({ ...state, begun }),
  // A server claims a message before each try, so that no other server sends it.
  MessageClaimed: (state, { data: { messageId, about, isOld = false, link }, occurredAt: triedAt }) => {
    const { last, links = [] } = state;
    const lastDone = findLastDoneMessage(state);
    const since = last?.messageId === messageId ? last.since : triedAt;
    return {
      ...state,
      last: { messageId, about, since, triedAt, isDone: isOld, isOld },
      ...ifSet({ lastDone }),
      ...(link && { links: [link, ...links].slice(0, linksKept) }),
    };
  },
  MessageSent: ({ last, lastDone: _, hasLostMessage: _lost, ...state }) => ({
    ...state,
    // The claim is missing if the log was restored while the message was being sent.
    ...(last && { last: { ...last, isDone: true } }),
  }),
  MessageRefused: ({ last, ...state }, { data: { channel, isFinal }, occurredAt }) => ({
    ...state,
    // A code to sign in can be refused before the first message.
    ...(last && { last: { ...last, isRefused: true } }),
    ...(isFinal ? { refusedAt: { ...state.refusedAt, [channel]: occurredAt } } : { hasLostMessage: true }),
  }),
  DeliveryReportAwaited: (state, { data, occurredAt: since }) => ({
    ...state,
    awaited: [...listOtherReports(state, data.reportId), { ...data, since }],
  }),
  DeliveryReportRequired: ({ awaited = [], ...state }, { data: { reportId } }) => ({
    ...state,
    awaited: awaited.map((report) => (report.reportId === reportId ? { ...report, isRequired: true } : report)),
  }),
  DeliveryReportClosed: (state, { data: { reportId, hasArrived, loss }, occurredAt: at }) => ({
    ...state,
    awaited: listOtherReports(state, reportId),
    ...(hasArrived && { arrivedAt: at, losses: [] }),
    ...(loss && { losses: [...(state.losses ?? []), { ...loss, at }].slice(-suspiciousLossCount) }),
  }),
  MessagesChosen: (state, { data: { personId: _, ...choice } }) => ({ ...state, choice }),
});
