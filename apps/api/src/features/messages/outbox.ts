// Sends the messages of one channel: email or phone.
import { mapAsync, once } from 'es-toolkit';
import {
  ClaimMessage,
  isMessageDue,
  isTimeForMessage,
  pauseBeforeApproval,
  localTime,
  noticeDeliveryId,
  sendingMark,
  type Contact,
  type MessagesState,
} from '@jointly/domain';
import type { Position } from '@jointly/event-store';
import type { AssociationId, PersonId } from '@jointly/kernel';
import type { PersonDocument } from '@jointly/read-models';
import { sendAsSystem } from '../../core/commands/as-system';
import { loadMessages } from '../../core/queries/messages';
import { loadLeaving } from '../../core/queries/states';
import type { FindNews } from '../joint-actions/news';
import { remindSuppliers } from './bid-reminders';
import { deliver } from './deliver';
import { describeFailure, type DeliveryParts } from './hand-over';
import { sendInGroups, Turns, type Send } from './in-groups';
import { chooseNewsFinders } from './news/finders';
import type { NextSearch } from './next-search';
import { isNoticeWithdrawn, loadDueNotices, type DueNotice } from './notices';
import { listPeople, loadRecipient, sharedAddresses, type Recipient } from './people';
import { SearchSchedule, type Visit } from './search-schedule';
import { topicsFor, type Topic } from './tasks';

interface Parts extends DeliveryParts {
  readonly signal: AbortSignal;
}

/** Adds what is needed to write to people: the local hour, shared addresses, and the functions that find news. */
interface AssociationContext extends Visit {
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
  /** Why the last message that failed was not delivered. It is kept only while a retry may follow. */
  fault: string | undefined;
  /** The number of people whose tasks were searched. */
  searchCount = 0;
  /** Awaiting `turns.next()` lets the server answer requests after every few people. */
  private readonly turns = new Turns();
  private readonly schedule: SearchSchedule;

  constructor(
    private readonly channel: Contact,
    private readonly parts: Parts,
  ) {
    this.schedule = new SearchSchedule(parts.installation);
  }

  listDue(head: Position): Promise<AssociationId[]> {
    return this.schedule.listDue(head);
  }

  async sendAll(associationIds: readonly AssociationId[]): Promise<void> {
    await this.schedule.searchAll(associationIds, (visit) => this.sendIn(visit));
    if (!this.schedule.isRetrying) this.fault = undefined;
  }

  private async sendIn(visit: Visit): Promise<void> {
    const { closed } = await loadLeaving(visit.models);
    if (!closed) {
      await this.forEachNotice(visit, (notice, context, recipient) => this.sendNotice(notice, context, recipient));
      const hasTender = await remindSuppliers(visit, { ...this.parts, channel: this.channel });
      if (hasTender) visit.next.comeSoon();
    }
    await this.forEveryone(visit, (context, recipient) => this.writeTo(context, recipient));
  }

  /** Records all open tasks, news and notices as known to their people, without sending a message. */
  async noteAll(): Promise<void> {
    const associationIds = await this.parts.installation.models.acrossAssociations.associationIds();
    await this.schedule.visitAll(associationIds, async (association) => {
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

  /** Writes and sends to each person who prefers this channel. */
  private async forEveryone(association: Visit, write: Write): Promise<void> {
    const { models, next } = association;
    const people = await listPeople(models);
    const { hour } = localTime(models.clock.now(), association.timeZone);
    const isShared = sharedAddresses(people, models);
    await sendInGroups(people, (group) => {
      const context = { ...association, hour, isShared, chooseFinders: once(() => chooseNewsFinders(models)) };
      return mapAsync(group, async (person) => {
        const send = await this.tryFor(person, next, async () => {
          const recipient = await loadRecipient(association, person, models);
          // The preferred contact can change when a warning ends.
          if (recipient.isWarned) next.comeSoon();
          return recipient.contacts[0]?.contact === this.channel ? write(context, recipient) : undefined;
        });
        return send && (() => this.tryFor(person, next, send));
      });
    });
  }

  /** Does work for one person, unless the server is stopping. A failure is kept in `fault`, and stops nobody else. */
  private async tryFor<Result>(
    { id }: PersonDocument,
    next: NextSearch,
    work: () => Promise<Result>,
  ): Promise<Result | undefined> {
    try {
      return this.parts.signal.aborted ? undefined : await work();
    } catch (error) {
      next.noteRetry();
      this.fault = `A message to ${id} is not delivered yet: ${describeFailure(error as Error)}`;
      return undefined;
    }
  }

  /** Calls `work` for each recipient of each recent notice. */
  private async forEachNotice(
    association: Visit,
    work: (notice: DueNotice, context: AssociationContext, to: Recipient) => Promise<unknown>,
  ) {
    const notices = await loadDueNotices(association.models);
    if (notices.length === 0) return;
    await this.forEveryone(association, async (context, recipient) => async () => {
      await this.turns.next();
      for (const notice of notices)
        if (notice.recipientIds.has(recipient.personId)) await work(notice, context, recipient);
    });
  }

  /** Claims and delivers a notice to one person, unless they have got it. */
  private async sendNotice(notice: DueNotice, context: AssociationContext, recipient: Recipient): Promise<void> {
    const { id: association, models, hour, locale } = context;
    const { personId, state } = recipient;
    const { noticeId } = notice;
    const now = models.clock.now();
    const delivery = await loadMessages(noticeDeliveryId(noticeId, personId), models);
    if (delivery.last?.isDone) return;
    context.next.comeSoon();
    context.next.noteLastMessage(delivery);
    if (!isTimeForMessage(delivery, now, hour) || (await isNoticeWithdrawn(noticeId, models))) return;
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
    const { id: association, models, hour, locale, next } = context;
    const now = models.clock.now();
    next.noteLastMessage(state);
    if (next.isSoon && !isTimeForMessage(state, now, hour, pauseBeforeApproval)) return undefined;
    const topics = await this.search(personId, context);
    if (!isMessageDue(state, topics, now, hour)) return this.lookAhead(personId, state, topics, context);
    next.comeSoon();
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

  /** Tasks and news can also begin by time alone. So they are searched once more, as they would be in a day. */
  private async lookAhead(person: PersonId, state: MessagesState, topics: Topic[], context: AssociationContext) {
    const { models, next } = context;
    if (next.isSoon) return undefined;
    const clock = { kind: models.clock.kind, now: () => next.inOneDay };
    next.noteTopics(state, topics);
    next.noteTopics(state, await this.search(person, { ...context, models: { ...models, clock } }));
    return undefined;
  }

  /** Finds the tasks and news of a person, and counts the search. */
  private async search(person: PersonId, { models, chooseFinders, next }: AssociationContext) {
    await this.turns.next();
    this.searchCount++;
    const topics = await topicsFor(person, models, chooseFinders, next.noteRefusedTask);
    // Text messages cost money, so an invitation waits for the daily one.
    return this.channel === 'PHONE' ? topics.map((topic) => ({ ...topic, isInvitation: false })) : topics;
  }
}
