// One search of an association for notifications to send.
import { setImmediate as turn } from 'node:timers/promises';
import { chunk, memoize, once } from 'es-toolkit';
import type { Logger } from 'pino';
import { defaultMessageHour, hasSessionEnded, isHourForMessages, localTime } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { groupBy, readLeafBody, type Instant, type PersonId } from '@jointly/kernel';
import { loadPushLibrary } from '@jointly/messages';
import { openConsole } from '../../core/pages/console';
import { loadMessages } from '../../core/queries/messages';
import { filterAsync } from '../../core/queries/filter-async';
import { loadPerson } from '../../core/queries/states';
import type { Letters } from '../messages/letters.service';
import type { Visit } from '../messages/search-schedule';
import { markIfRepeated } from '../messages/tasks';
import { idleUntil, type Sessions } from '../sessions/sessions.service';
import type { Deliveries, Written } from './deliveries';
import type { Device } from './device';
import type { Devices } from './devices.service';
import { isLeftToTell, planPush, recordAsPushed, type Moment } from './due';
import { TopicSearch, type PushTopic } from './topics';
import { findLifetimeOfAll, hashSubjects, listSubjects, toPush } from './write-push';

export interface SearchParts {
  readonly installation: Installation;
  readonly log: Logger;
  readonly letters: Letters;
  readonly sessions: Sessions;
  readonly devices: Devices;
  readonly deliveries: Deliveries;
  readonly signal: AbortSignal;
}

/** The notifications of this many people are claimed with one write of the file. */
const peopleInGroup = 100;

/** A person's last action is looked for among this many of the newest events. */
const newestEventCount = 50;

/** Loading holds up all requests for a moment. So it happens after the start, and not while members open a deal. */
const loadCodeOnce = once(() => [openConsole(), loadPushLibrary()]);

export class PushSearch {
  private readonly now: Instant;
  private readonly hour: number;
  private readonly topics: TopicSearch;
  /** Tasks and news can also begin by time alone. So they are searched once more, as they would be in a day. */
  private readonly topicsInOneDay: TopicSearch;

  private readonly readNewestEvents = once(() => {
    const { log, association } = this.visit.models;
    const size = log.sizeOf(association);
    return [...log.rows(association, Math.max(size - newestEventCount, 1), size)].map(({ body }) => readLeafBody(body));
  });

  constructor(
    private readonly visit: Visit,
    private readonly parts: SearchParts,
  ) {
    const { models, next, timeZone } = visit;
    this.now = models.clock.now();
    this.hour = localTime(this.now, timeZone).hour;
    this.topics = new TopicSearch(models, next.noteRefusedTask);
    this.topicsInOneDay = new TopicSearch({ ...models, clock: { kind: models.clock.kind, now: () => next.inOneDay } });
  }

  /** Returns the number of people whose topics were searched. It does not wait for any push service. */
  async run(): Promise<number> {
    const { id, next } = this.visit;
    const devices = (await this.removeEnded()).filter(this.parts.devices.isServed);
    if (devices.length === 0) return 0;
    loadCodeOnce();
    if (!isHourForMessages(this.hour)) {
      next.comeWhen((_time, hour) => isHourForMessages(hour));
      return 0;
    }
    const people = [...groupBy(devices, ({ person }) => person)];
    for (const group of chunk(people, peopleInGroup)) {
      const written: Written[] = [];
      for (const [person, own] of group) written.push(...(await this.tryToWrite(person, own)));
      if (written.length === 0 || this.parts.signal.aborted) continue;
      // If this server ends before it has sent them, a later search finds that the claims have lapsed.
      next.comeSoon();
      await this.parts.deliveries.begin(id, written);
    }
    return people.length;
  }

  /** Deletes the devices whose sessions have ended, and returns the others. */
  private async removeEnded(): Promise<Device[]> {
    const { devices } = this.parts;
    const all = await devices.listAll(this.visit.id);
    const endedIds = new Set<string>();
    for (const group of chunk(all, peopleInGroup)) {
      for (const { session } of await filterAsync(group, (device) => this.hasEnded(device))) endedIds.add(session.id);
      await turn();
    }
    const lasts = ({ session }: Device) => !endedIds.has(session.id);
    if (endedIds.size > 0) await devices.change(this.visit.id, (device) => (lasts(device) ? [device] : []));
    return all.filter(lasts);
  }

  private async hasEnded({ person, session }: Device): Promise<boolean> {
    const { id: association, models } = this.visit;
    if (hasSessionEnded(await loadPerson(person, models), session)) return true;
    // Only an old session can have expired, so the person's file of sessions is rarely read.
    if (this.now < idleUntil(session.since)) return false;
    return !(await this.parts.sessions.of({ association, person })).some(({ id }) => id === session.id);
  }

  /** A failure for one person stops nobody else. */
  private async tryToWrite(person: PersonId, devices: readonly Device[]): Promise<Written[]> {
    // The server answers requests between two people.
    await turn();
    if (this.parts.signal.aborted) return [];
    return this.write(person, devices).catch((err: unknown) => {
      this.parts.log.warn({ err, personId: person }, 'a notification could not be written');
      this.visit.next.comeSoon();
      return [];
    });
  }

  private async write(person: PersonId, devices: readonly Device[]): Promise<Written[]> {
    const { models, next, locale } = this.visit;
    const { now, hour } = this;
    const { hour: chosenHour = defaultMessageHour, language = locale ?? 'en' } = (await loadMessages(person, models))
      .choice;
    const findLastAction = () =>
      this.readNewestEvents().findLast(({ metadata }) => metadata.actor === person)?.occurredAt;
    const open = await this.topics.of(person);
    // A person's devices mostly get the same notification, which is then worded once.
    const getCacheKey = (due: readonly PushTopic[]) =>
      due.map(({ mark, task }) => `${mark} ${task?.isRepeated}`).join();
    const word = memoize((due: readonly PushTopic[]) => this.word(person, language, due), { getCacheKey });
    const written: Written[] = [];
    for (const device of devices) {
      const plan = planPush(device, open, { now, hour, chosenHour, findLastAction });
      if (plan.nextAt) next.comeAt(plan.nextAt);
      // The session may have ended since this search began.
      if (plan.due.length === 0 || (await this.hasEnded(device))) continue;
      const push = await word(plan.due.map((topic) => markIfRepeated(topic, device.told.includes(topic.mark))));
      if (push) written.push({ device, push, record: recordAsPushed(device, open, plan.due, models.clock.now()) });
    }
    if (!next.isSoon) await this.lookAhead(person, devices, open, chosenHour);
    return written;
  }

  /** Returns undefined if nothing is left to say, since the tasks were done meanwhile. */
  private async word(personId: PersonId, language: string, due: readonly PushTopic[]) {
    const { id: association } = this.visit;
    const notification = await this.parts.letters.notification(due, { association, personId, language });
    const topic = hashSubjects(this.parts.installation.keys.secrets, association, listSubjects(due));
    return notification && toPush(notification, topic, findLifetimeOfAll(due, this.now));
  }

  /** Asks for a search at the time at which one of the devices would get a notification without any further event. */
  private async lookAhead(person: PersonId, devices: readonly Device[], open: PushTopic[], chosenHour: number) {
    const topics = [...open, ...(await this.topicsInOneDay.of(person))];
    for (const device of devices) {
      const left = topics.filter((topic) => isLeftToTell(device, topic));
      const isDue = (moment: Moment) => planPush(device, left, moment).due.length > 0;
      if (left.length > 0) this.visit.next.comeWhen((now, hour) => isDue({ now, hour, chosenHour }));
    }
  }
}
