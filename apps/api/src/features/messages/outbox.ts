// Sends the messages of one channel.
import { mapAsync, once } from 'es-toolkit';
import {
  ClaimMessage,
  isMessageDue,
  isStillToBeSent,
  isTimeForMessage,
  pauseBeforeApproval,
  localTime,
  nextTry,
  noticeDeliveryId,
  sendingMark,
  type Contact,
  type MessagesState,
} from '@jointly/domain';
import type { Instant, PersonId } from '@jointly/kernel';
import type { AssociationDocument, PersonDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { sendAsSystem } from '../../core/commands/as-system';
import { skipIfStopped } from '../../core/http/fault';
import { loadMessages } from '../../core/queries/messages';
import type { FindNews } from '../joint-actions/news';
import { remindSuppliers } from './bid-reminders';
import { deliver } from './deliver';
import { describeFailure, type DeliveryParts } from './hand-over';
import { sendInGroups, Turns, type Send } from './in-groups';
import { chooseNewsFinders } from './news/finders';
import { isNoticeWithdrawn, loadDueNotices, type DueNotice } from './notices';
import { listPeople, loadRecipient, sharedAddresses, type Recipient } from './people';
import { topicsFor } from './tasks';

/** Stands for "no retry". Times are compared as text, and "~" sorts after all of them. */
const noRetryTime = '~';

interface Parts extends DeliveryParts {
  readonly signal: AbortSignal;
}

/** An association with what one round of sending needs: its read models, its local hour, and its shared addresses. */
interface AssociationContext extends AssociationDocument {
  readonly models: ReadModels;
  readonly hour: number;
  readonly isShared: (address: string) => boolean;
  readonly chooseFinders: () => Promise<FindNews[]>;
}

/** Writes to one person. Returns undefined if there is nothing to send. */
type Write = (context: AssociationContext, to: Recipient) => Promise<Send | undefined>;

/**
 * Writes and sends the messages of one channel. There is no queue: each message is written from the tasks that are open
 * at that moment, so no message is about a task that is done already.
 * Before a server sends a message, it claims the message in the log, so that no other server sends it. If the server is
 * killed or the receiver does not answer, the message is sent again later with the same id.
 */
export class Outbox {
  /** When the next message that could not be sent is tried again. */
  retryAt = noRetryTime;
  /** Why the last message that failed was not delivered. It is kept only while a retry may follow. */
  fault: string | undefined;
  private hasFailedInRound = false;
  /** The number of people whose tasks were searched. */
  searchCount = 0;
  private readonly turns = new Turns();

  constructor(
    private readonly channel: Contact,
    private readonly parts: Parts,
  ) {}

  async sendAll(): Promise<void> {
    this.retryAt = noRetryTime;
    this.hasFailedInRound = false;
    await this.forEachAssociation(async (association) => {
      await this.forEachNotice(association, (notice, context, recipient) =>
        this.sendNotice(notice, context, recipient),
      );
      await remindSuppliers(association, { ...this.parts, channel: this.channel });
      await this.forEveryone(association, (context, recipient) => this.writeTo(context, recipient));
    });
    if (!this.hasFailedInRound && this.retryAt === noRetryTime) this.fault = undefined;
  }

  /** Records all open tasks, news and notices as known to their people, without sending a message. */
  async noteAll(): Promise<void> {
    await this.forEachAssociation(async (association) => {
      await this.forEachNotice(association, ({ noticeId }, { models }, { personId }) =>
        sendAsSystem(ClaimMessage, { personId, noticeId, about: [], isOld: true }, models),
      );
      await this.forEveryone(association, async (context, { personId }) => {
        const about = (await this.search(personId, context)).map(({ key }) => key);
        if (about.length === 0) return undefined;
        return () => sendAsSystem(ClaimMessage, { personId, about, isOld: true }, context.models);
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

  /** Writes and sends to each person who prefers this channel. */
  private async forEveryone(association: AssociationDocument, write: Write): Promise<void> {
    const models = this.parts.installation.models.of(association.id);
    const people = await listPeople(models);
    const { hour } = localTime(models.clock.now(), association.timeZone);
    const isShared = sharedAddresses(people, models);
    await sendInGroups(people, (group) => {
      const context = { ...association, models, hour, isShared, chooseFinders: once(() => chooseNewsFinders(models)) };
      return mapAsync(group, async (person) => {
        const send = await this.tryFor(person, async () => {
          const recipient = await loadRecipient(association, person, models);
          return recipient.contacts[0]?.contact === this.channel ? write(context, recipient) : undefined;
        });
        return send && (() => this.tryFor(person, send));
      });
    });
  }

  /** Does work for one person, unless the server is stopping. A failure is kept in `fault`, and stops nobody else. */
  private async tryFor<Result>({ id }: PersonDocument, work: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return this.parts.signal.aborted ? undefined : await work();
    } catch (error) {
      this.hasFailedInRound = true;
      this.fault = `A message to ${id} is not delivered yet: ${describeFailure(error as Error)}`;
      return undefined;
    }
  }

  /** Calls `visit` for each recipient of each recent notice. */
  private async forEachNotice(
    association: AssociationDocument,
    visit: (notice: DueNotice, context: AssociationContext, to: Recipient) => Promise<unknown>,
  ) {
    const notices = await loadDueNotices(this.parts.installation.models.of(association.id));
    if (notices.length === 0) return;
    await this.forEveryone(association, async (context, recipient) => async () => {
      await this.turns.next();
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
    const messageId = claimEvent.data['messageId'] as string;
    await deliver({ letter, noticeId }, context, personId, messageId, this.parts);
  }

  /** Writes one person's message, if a message is due. */
  private async writeTo(
    context: AssociationContext,
    { personId, state, contacts }: Recipient,
  ): Promise<Send | undefined> {
    const { id: association, models, hour, locale } = context;
    const now = models.clock.now();
    this.noteRetry(state, now);
    if (!isTimeForMessage(state, now, hour, pauseBeforeApproval)) return undefined;
    const topics = await this.search(personId, context);
    if (!isMessageDue(state, topics, now, hour)) return undefined;
    await this.turns.next();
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
    return async () => {
      // No idempotency key is passed, so the command gets a random one. If two servers used the same key, both would
      // get the event as the result of their own command, and both would send the message.
      const [claimEvent] = (await sendAsSystem(ClaimMessage, claim, models)).events;
      // Without an event, another server has claimed the message.
      if (!claimEvent || !writtenMessage) return;
      await deliver(writtenMessage, context, personId, claimEvent.data['messageId'] as string, this.parts);
    };
  }

  /** Keeps the earliest time at which a failed message is to be tried again. */
  private noteRetry({ last: lastMessage }: MessagesState, now: Instant): void {
    if (!lastMessage || !isStillToBeSent(lastMessage, now)) return;
    const retryAt = nextTry(lastMessage);
    const isInFuture = now < retryAt;
    if (isInFuture && retryAt < this.retryAt) this.retryAt = retryAt;
  }

  /** Finds the tasks and news of a person, and counts the search. */
  private async search(person: PersonId, { models, chooseFinders }: AssociationContext) {
    await this.turns.next();
    this.searchCount++;
    return topicsFor(person, models, chooseFinders);
  }
}
