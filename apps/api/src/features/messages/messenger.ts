import { randomUUID } from 'node:crypto';
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Logger } from 'pino';
import {
  BeginMessages,
  ClaimMessage,
  isOpen,
  isTimeForMessage,
  isMessageDue,
  messagesStream,
  nextTry,
  RecordMessageRefused,
  RecordMessageSent,
  type MessagesState,
} from '@jointly/domain';
import { platform, systemActor, type AssociationId, type JsonObject } from '@jointly/kernel';
import type { AssociationDocument, PersonDocument } from '@jointly/read-models';
import { healthy, type Installation, type NamedHealth } from '@jointly/installation';
import { AddressRefused, type Letter } from '@jointly/messages';
import { inParallel } from '../../core/commands/each';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { namesIn } from '../../core/queries/queries';
import { toDo } from '../joint-actions/to-do';
import { remindSuppliers } from './bid-reminders';
import { Letters } from './letters';
import { messagesOf, contactsFor, isPhoneReportedLost } from './people';
import { hourIn, waitingFor } from './tasks';

// Sends people messages about the tasks that wait for them.

/**
 * The time between two checks, in milliseconds: the shortest, what each person adds whose tasks were searched, and the
 * longest. To search a person's tasks takes about one millisecond of processor time, so this stays a small part of it.
 */
const pause = 2_000;
const pausePerPerson = 30;
const maxPause = 60_000;

/** Later than every time. */
const never = '~';

/**
 * Sends messages about the tasks that wait now, so that no message is about a task that was done already. Before a
 * server sends a message, it claims it in the log, so that no other server sends it. If the server is killed or the
 * receiver does not answer, the message is sent again later with the same id.
 */
@Injectable()
export class Messenger implements OnModuleDestroy {
  private readonly stopping = new AbortController();
  private running = Promise.resolve();
  /** The end of the log and the time at the last check. Nothing new waits as long as both are the same. */
  private seen = '';
  /** When the next message that could not be sent is tried again. */
  private retryAt = never;
  /** Why the last message that failed was not delivered. */
  private fault?: string;
  private lastTurn: Promise<unknown> = Promise.resolve();
  /** The number of people whose tasks the last check searched. */
  private searched = 0;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly letters: Letters,
  ) {}

  get health(): NamedHealth {
    const { fault: error } = this;
    return { name: 'messages', ...healthy, ...(error && this.retryAt !== never && { state: 'retrying', error }) };
  }

  /** Does nothing if the installation has no way to send messages, such as e-mail. */
  start(): void {
    if (this.installation.models.contacts.length === 0) return;
    this.installation.health.others.push(this);
    this.running = this.run();
  }

  async onModuleDestroy(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  private async run(): Promise<void> {
    const { signal } = this.stopping;
    while (!signal.aborted) {
      this.searched = 0;
      await this.check().catch((err: unknown) => this.log.error({ err }, 'messages could not be sent'));
      const rest = Math.min(pause + pausePerPerson * this.searched, maxPause);
      await sleep(rest, undefined, { signal }).catch(() => undefined);
    }
  }

  private async check(): Promise<void> {
    const { models, identity } = this.installation;
    const head = await models.head();
    const now = models.clock.now();
    // The first 15 characters of the time change every ten minutes.
    const seen = `${head} ${now.slice(0, 15)}`;
    if (seen === this.seen && now < this.retryAt) return;
    this.retryAt = never;
    await models.status.waitFor(namesIn(toDo.waitsFor), head, 60_000);
    const log = `${identity.logId}_${identity.restoreEpoch}`;
    const { state } = await models.load<MessagesState>(messagesStream(platform, 'main'));
    // The first check of a log notes the tasks that wait already, and sends nothing about them.
    const isOld = state.begun !== log;
    for (const association of await models.directory.associationIds()) await this.writeToAll(association, isOld);
    if (isOld && !this.stopping.signal.aborted) await this.record(platform, BeginMessages.type, log, { log });
    this.seen = seen;
  }

  /** @param isOld whether tasks are only noted and not sent, since they waited before the installation sent messages */
  private async writeToAll(association: AssociationId, isOld: boolean): Promise<void> {
    const { models } = this.installation;
    const associationDocument = (await models.directory.association(association))!;
    if (!isOld)
      await remindSuppliers(associationDocument, { ...this.installation, log: this.log, letters: this.letters });
    const hour = hourIn(associationDocument.timeZone, models.clock.now());
    await inParallel(await models.directory.people(association), async (person) => {
      if (this.stopping.signal.aborted) return;
      await this.writeTo(associationDocument, person, hour, isOld).catch((error: unknown) => {
        this.fault = `A message to ${person.id} is not delivered yet: ${reasonOf(error as Error)}`;
      });
    });
  }

  private async writeTo(
    associationDocument: AssociationDocument,
    personDocument: PersonDocument,
    hour: number,
    isOld: boolean,
  ): Promise<void> {
    const { models } = this.installation;
    const { id: association, locale, lostPhoneIds = [] } = associationDocument;
    const { id: person } = personDocument;
    const state = await messagesOf(association, person, models);
    const now = models.clock.now();
    const isWarned = lostPhoneIds.includes(person) && (await isPhoneReportedLost(association, person, models));
    if (contactsFor(personDocument, isWarned ? [] : state.choice.stopped, models).length === 0) return;
    const retryAt = state.last && isOpen(state.last, now) ? nextTry(state.last) : now;
    if (now < retryAt) {
      if (retryAt < this.retryAt) this.retryAt = retryAt;
      return;
    }
    if (!isOld && !isTimeForMessage(state, now, hour)) return;
    await this.nextTurn();
    this.searched++;
    const { tasks, news } = await waitingFor(association, person, state.last, models);
    if (isOld ? tasks.length === 0 : !isMessageDue(state, tasks, now, hour)) return;
    const claim = { personId: person, about: tasks.map(({ key }) => key), ...(isOld && { isOld }) };
    // The key is random. If two servers used the same key, both would get the event as the result of their own command.
    const { events } = await this.record(association, ClaimMessage.type, randomUUID(), claim);
    // Without an event, another server has claimed the message.
    if (isOld || events.length === 0) return;
    const messageId = events[0]!.data['messageId'] as string;
    const { language = locale ?? 'en' } = state.choice;
    await this.nextTurn();
    // `signInBy` is who recorded the login and could sign in as the person. Here nobody signs in, so it names
    // nobody else.
    const letter = await this.letters.waiting({ association, person, signInBy: person }, language, news);
    if (letter) await this.deliver(letter, association, { personId: person, messageId }, isWarned);
  }

  /**
   * Reads the person again, since they may have changed their address or stopped messages while others got theirs.
   * @param isWarned whether it goes to all their contacts, even to those on which they stopped messages
   */
  private async deliver(letter: Letter, association: AssociationId, message: Sent, isWarned: boolean): Promise<void> {
    const { models, channels } = this.installation;
    const [person] = await models.directory.personsById(association, [message.personId]);
    const { choice } = await messagesOf(association, message.personId, models);
    const [first, ...others] = person ? contactsFor(person, isWarned ? [] : choice.stopped, models) : [];
    const copies = isWarned ? others : [];
    await Promise.allSettled(
      copies.map(({ contact, address }) => channels[contact]!(address, message.messageId, letter)),
    );
    if (first) await this.send(letter, association, first, message);
  }

  private async send(letter: Letter, association: AssociationId, { contact: channel, address }: Reach, message: Sent) {
    const { messageId } = message;
    const sent = { ...message, channel };
    await this.installation.channels[channel]!(address, messageId, letter).catch(async (error: unknown) => {
      if (error instanceof AddressRefused) await this.record(association, RecordMessageRefused.type, messageId, sent);
      throw error;
    });
    await this.record(association, RecordMessageSent.type, messageId, sent);
  }

  /** Lets requests be answered in between, since messages to several people are written at the same time. */
  private nextTurn(): Promise<unknown> {
    return (this.lastTurn = this.lastTurn.then(() => turn()));
  }

  private record(association: AssociationId, type: string, idempotencyKey: string, data: JsonObject) {
    return this.installation.executor.execute({ type, association, actor: systemActor, idempotencyKey, data });
  }
}

type Reach = ReturnType<typeof contactsFor>[number];
interface Sent {
  readonly personId: string;
  readonly messageId: string;
}

/** Why sending failed. `fetch` has the code in its cause. A mail server may repeat the address, which is left out. */
function reasonOf({ message, cause }: Error): string {
  const { code } = (cause ?? {}) as { readonly code?: string };
  const why = code ? `${message}: ${code}` : message;
  return why.replace(/\S+@\S+/g, '…');
}
