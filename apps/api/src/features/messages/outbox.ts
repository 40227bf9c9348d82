// Sends the messages of one channel.
import { setImmediate as turn } from 'node:timers/promises';
import type { Logger } from 'pino';
import {
  ClaimMessage,
  isMessageDue,
  isStillToBeSent,
  isTimeForMessage,
  pauseBeforeApproval,
  localTime,
  nextTry,
  noticeDeliveryId,
  RecordMessageRefused,
  RecordMessageSent,
  sendingMark,
  type Contact,
  type MessagesState,
} from '@jointly/domain';
import { ifSet, orThrow, type Instant, type PersonId } from '@jointly/kernel';
import type { AssociationDocument, PersonDocument } from '@jointly/read-models';
import type { Installation, ReadModels } from '@jointly/installation';
import { sendAsSystem } from '../../core/commands/as-system';
import { inParallel } from '../../core/commands/each';
import { skipIfStopped } from '../../core/http/fault';
import { loadMessages } from '../../core/queries/messages';
import { remindSuppliers } from './bid-reminders';
import type { DeliveryReports } from './delivery-reports.service';
import { contactsAfter, describeFailure, handOver, type Sending } from './hand-over';
import type { Letters } from './letters.service';
import { isNoticeWithdrawn, listNoticeContacts, loadDueNotices, type DueNotice } from './notices';
import { listPeople, loadRecipient, sharedAddresses, type Recipient } from './people';
import { topicsFor } from './tasks';

/** Stands for "no retry". Times are compared as text, and "~" sorts after all of them. */
export const noRetryTime = '~';

type WrittenMessage = Omit<NonNullable<Awaited<ReturnType<Letters['about']>>>, 'link'> & { readonly noticeId?: string };

interface Parts {
  readonly installation: Installation;
  readonly log: Logger;
  readonly letters: Letters;
  readonly reports: DeliveryReports;
  readonly signal: AbortSignal;
}

/** An association with what one round of sending needs: its read models, its local hour, and its shared addresses. */
interface AssociationContext extends AssociationDocument {
  readonly models: ReadModels;
  readonly hour: number;
  readonly isShared: (address: string) => boolean;
}

/**
 * Writes and sends the messages of one channel. There is no queue: each message is written from the tasks that are open
 * at that moment, so no message is about a task that is done already.
 * Before a server sends a message, it claims the message in the log, so that no other server sends it. If the server is
 * killed or the receiver does not answer, the message is sent again later with the same id.
 */
export class Outbox {
  /** When the next message that could not be sent is tried again. */
  retryAt = noRetryTime;
  /** Why the last message that failed was not delivered. */
  fault?: string;
  /** The number of people whose tasks were searched. */
  searchCount = 0;
  private lastTurn: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly channel: Contact,
    private readonly parts: Parts,
  ) {}

  async sendAll(): Promise<void> {
    const { installation, log, letters, reports } = this.parts;
    this.retryAt = noRetryTime;
    await this.forEachAssociation(async (association) => {
      await this.forEachNotice(association, (notice, context, recipient) =>
        this.sendNotice(notice, context, recipient),
      );
      await remindSuppliers(association, { ...installation, log, letters, reports, channel: this.channel });
      await this.forEveryone(association, (context, recipient) => this.writeTo(context, recipient));
    });
  }

  /** Records all open tasks, news and notices as known to their people, without sending a message. */
  async noteAll(): Promise<void> {
    await this.forEachAssociation(async (association) => {
      await this.forEachNotice(association, ({ noticeId }, { models }, { personId }) =>
        sendAsSystem(ClaimMessage, { personId, noticeId, about: [], isOld: true }, models),
      );
      await this.forEveryone(association, async ({ models }, { personId }) => {
        const about = (await this.search(personId, models)).map(({ key }) => key);
        if (about.length > 0) await sendAsSystem(ClaimMessage, { personId, about, isOld: true }, models);
      });
    });
  }

  private async forEachAssociation(visit: (association: AssociationDocument) => Promise<void>): Promise<void> {
    const { models } = this.parts.installation;
    for (const id of await models.acrossAssociations.associationIds()) {
      const association = await models.of(id).directory.association().catch(skipIfStopped);
      if (association) await visit(association).catch(skipIfStopped);
    }
  }

  /** Calls `visit` for each person who prefers this channel. A failure is kept in `fault`, and stops no other visit. */
  private async forEveryone(
    association: AssociationDocument,
    visit: (context: AssociationContext, to: Recipient) => Promise<void>,
  ) {
    const models = this.parts.installation.models.of(association.id);
    const people = await listPeople(models);
    const { hour } = localTime(models.clock.now(), association.timeZone);
    const context = { ...association, models, hour, isShared: sharedAddresses(people, models) };
    const visitIfPreferred = async (person: PersonDocument): Promise<void> => {
      const recipient = await loadRecipient(association, person, models);
      if (recipient.contacts[0]?.contact === this.channel) await visit(context, recipient);
    };
    await inParallel(people, async (person) => {
      if (this.parts.signal.aborted) return;
      await visitIfPreferred(person).catch((error: unknown) => {
        this.fault = `A message to ${person.id} is not delivered yet: ${describeFailure(error as Error)}`;
      });
    });
  }

  /** Calls `visit` for each recipient of each recent notice. */
  private async forEachNotice(
    association: AssociationDocument,
    visit: (notice: DueNotice, context: AssociationContext, to: Recipient) => Promise<unknown>,
  ) {
    const notices = await loadDueNotices(this.parts.installation.models.of(association.id));
    if (notices.length === 0) return;
    await this.forEveryone(association, async (context, recipient) => {
      await this.nextTurn();
      for (const notice of notices)
        if (notice.recipientIds.has(recipient.personId)) await visit(notice, context, recipient);
    });
  }

  /** Claims and delivers a notice to one person, unless they have got it. */
  private async sendNotice(notice: DueNotice, context: AssociationContext, recipient: Recipient): Promise<void> {
    const { id: association, models, hour, locale } = context;
    const { personId, state } = recipient;
    const { noticeId } = notice;
    const now = models.clock.now();
    const delivery = await loadMessages(noticeDeliveryId(noticeId, personId), models);
    this.noteRetry(delivery, now);
    if (delivery.last?.isDone || !isTimeForMessage(delivery, now, hour)) return;
    if (await isNoticeWithdrawn(noticeId, models)) return;
    const letter = await this.parts.letters.notice(
      notice,
      association,
      personId,
      state.choice.language ?? locale ?? 'en',
    );
    const claim = { personId, noticeId, about: [], seen: sendingMark(delivery) };
    const [claimEvent] = (await sendAsSystem(ClaimMessage, claim, models)).events;
    if (!claimEvent) return;
    await this.deliver({ letter, whenSent: [], noticeId }, context, personId, claimEvent.data['messageId'] as string);
  }

  /** Writes, claims and delivers one person's message, if a message is due. */
  private async writeTo(context: AssociationContext, { personId, state, contacts }: Recipient): Promise<void> {
    const { id: association, models, hour, locale } = context;
    const now = models.clock.now();
    this.noteRetry(state, now);
    if (!isTimeForMessage(state, now, hour, pauseBeforeApproval)) return;
    const topics = await this.search(personId, models);
    if (!isMessageDue(state, topics, now, hour)) return;
    await this.nextTurn();
    const { language = locale ?? 'en' } = state.choice;
    const sharesAddressWithOthers = contacts.some(({ address }) => context.isShared(address));
    const writtenMessage = await this.parts.letters.about(topics, {
      association,
      personId,
      state,
      language,
      withAmounts: !sharesAddressWithOthers,
    });
    // Only a text message uses the short link.
    const link = this.channel === 'PHONE' ? writtenMessage?.link : undefined;
    // If nothing is left to say, the claim has `isOld`. It then only closes an earlier message that could not be sent.
    // `seen` describes the state that this server saw. The claim has no effect if that state has changed since.
    const claim = {
      personId,
      about: topics.map(({ key }) => key),
      ...(link && { link }),
      ...(!writtenMessage && { isOld: true }),
      seen: sendingMark(state),
    };
    // No idempotency key is passed, so the command gets a random one. If two servers used the same key, both would get
    // the event as the result of their own command, and both would send the message.
    const { events } = await sendAsSystem(ClaimMessage, claim, models);
    const [claimEvent] = events;
    // Without an event, another server has claimed the message.
    if (!claimEvent || !writtenMessage) return;
    const messageId = claimEvent.data['messageId'] as string;
    await this.deliver(writtenMessage, context, personId, messageId);
  }

  /** Keeps the earliest time at which a failed message is to be tried again. */
  private noteRetry({ last: lastMessage }: MessagesState, now: Instant): void {
    if (!lastMessage || !isStillToBeSent(lastMessage, now)) return;
    const retryAt = nextTry(lastMessage);
    const isInFuture = now < retryAt;
    if (isInFuture && retryAt < this.retryAt) this.retryAt = retryAt;
  }

  /** Sends a message and records the result. If the preferred contact does not take it, the other one gets it. */
  private async deliver(
    { letter, whenSent, noticeId }: WrittenMessage,
    context: AssociationContext,
    personId: PersonId,
    messageId: string,
  ): Promise<void> {
    const { models } = context;
    const { installation, log, reports } = this.parts;
    const onRefused = (channel: Contact) =>
      sendAsSystem(RecordMessageRefused, { personId, messageId, channel, isFinal: true }, models);
    const sending: Sending = { personId, messageId, letter, channels: installation.channels, log, onRefused };
    const { contacts, isWarning } = await reloadContacts(context, personId, noticeId);
    const receipt = await handOver(contacts, sending);
    if (!receipt) return;
    const { channel, doubt } = receipt;
    const sendToOthers = async () => {
      const current = await reloadContacts(context, personId, noticeId);
      return handOver(contactsAfter(channel, current.contacts), sending).catch(() => undefined);
    };
    // A warning about a lost phone also goes to the person's other contacts.
    const copy = isWarning ? sendToOthers().catch(() => undefined) : undefined;
    // An order by phone must not bind a member who may not have heard of it.
    const recordedCommands = doubt ? [] : await recordAsTold(whenSent, personId, models);
    await sendAsSystem(RecordMessageSent, { personId, messageId, channel, ...ifSet({ noticeId }) }, models, messageId);
    const recordLoss = () => sendAsSystem(RecordMessageRefused, { personId, messageId, channel }, models);
    if (doubt) await recordLoss();
    reports.watch(receipt, async () => {
      if (noticeId && (await isNoticeWithdrawn(noticeId, models))) return;
      const secondReceipt = await (copy ?? sendToOthers());
      if (!secondReceipt) await recordLoss();
      for (const { typeIfLost: type, data } of recordedCommands)
        await sendAsSystem({ type }, { ...data, personId }, models);
      // The time to object begins again with the message that replaces the lost one.
      if (secondReceipt) await recordAsTold(whenSent, personId, models);
    });
  }

  /** Finds the tasks and news of a person, and counts the search. */
  private async search(person: PersonId, models: ReadModels) {
    await this.nextTurn();
    this.searchCount++;
    return topicsFor(person, models);
  }

  /**
   * Waits for a turn of the event loop, after all earlier callers have had theirs. Messages to several people are
   * written at the same time, and the server has to answer requests in between.
   */
  private nextTurn(): Promise<unknown> {
    this.lastTurn = this.lastTurn.then(() => turn());
    return this.lastTurn;
  }
}

/** Returns the commands that had an effect. One has none if another delegate of the member was told first. */
async function recordAsTold(commands: WrittenMessage['whenSent'], personId: PersonId, models: ReadModels) {
  const recordedCommands: WrittenMessage['whenSent'] = [];
  for (const command of commands) {
    const { events } = await sendAsSystem(command, { ...command.data, personId }, models);
    if (events.length > 0) recordedCommands.push(command);
  }
  return recordedCommands;
}

/** Reads a person again, since they may have changed their address or stopped messages in the meantime. */
async function reloadContacts(context: AssociationContext, personId: PersonId, noticeId: string | undefined) {
  const { models } = context;
  const [person] = await models.directory.personsById([personId]);
  const recipient = await loadRecipient(context, orThrow(person, 'the recipient of a message'), models);
  if (noticeId) return { contacts: listNoticeContacts(recipient), isWarning: false };
  return { contacts: recipient.contacts, isWarning: recipient.isWarned };
}
