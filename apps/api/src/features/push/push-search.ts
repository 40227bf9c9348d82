// Goes once through the people of an association who have turned on push notifications. For each, it finds their
// "topics", which are the tasks and news to tell, and writes a notification for each device on which one is due. It
// hands these to `Deliveries`, and notes in `visit.next` when the next search is needed.
import { setImmediate as turn } from 'node:timers/promises';
import { chunk, isEqual, memoize, once } from 'es-toolkit';
import { defaultMessageHour, hasSessionEnded, isHourForMessages, localTime } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { groupBy, readLeafBody, type Instant, type PersonId } from '@jointly/kernel';
import { loadPushLibrary } from '@jointly/messages';
import { openConsole } from '../../core/pages/console';
import { loadMessages } from '../../core/queries/messages';
import { filterAsync } from '../../core/queries/filter-async';
import { loadPerson } from '../../core/queries/states';
import type { JoinRequests } from '../joining/join-requests.service';
import type { Letters } from '../messages/letters.service';
import type { Visit } from '../messages/search-schedule';
import { idleUntil, type Sessions } from '../sessions/sessions.service';
import type { Deliveries, Update } from './deliveries';
import type { Device } from './device';
import type { Devices } from './devices.service';
import { isLeftToTell, planPush, recordAsPushed, updateMarks, type Moment, type Plan } from './due';
import { TopicSearch, type PushTopic } from './topics';
import { findLifetimeOfAll, hashSubjects, listSubjects, toPush } from './write-push';

export interface SearchParts {
  readonly installation: Installation;
  readonly letters: Letters;
  readonly sessions: Sessions;
  readonly requests: JoinRequests;
  readonly devices: Devices;
  readonly deliveries: Deliveries;
  readonly signal: AbortSignal;
  readonly onFault: (visit: Visit, err: unknown) => void;
}

/** People are handled in groups of this size, so that the file of devices is written only once for each group. */
const peopleInGroup = 100;

/** A person's last action is looked for among this many of the newest events. */
const newestEventCount = 50;

/**
 * Loads the code that writes and sends notifications. That blocks the server for a moment, so it is done in the first
 * search, and not just when a notification brings many members to the pages.
 */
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
    this.topics = new TopicSearch(models, parts.requests.list, next.noteRefusedTask);
    const clock = { kind: models.clock.kind, now: () => next.inOneDay };
    this.topicsInOneDay = new TopicSearch({ ...models, clock }, parts.requests.list);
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
      const updates: Update[] = [];
      for (const [person, own] of group) updates.push(...(await this.tryToListUpdates(person, own)));
      if (updates.length === 0 || this.parts.signal.aborted) continue;
      // If this server stops before it has sent them, the next search sends them instead.
      if (updates.some(({ push }) => push)) next.comeSoon();
      await this.parts.deliveries.begin(id, updates);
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
    const isSignedIn = ({ session }: Device) => !endedIds.has(session.id);
    if (endedIds.size > 0) await devices.change(this.visit.id, (device) => (isSignedIn(device) ? [device] : []));
    return all.filter(isSignedIn);
  }

  private async hasEnded({ person, session }: Device): Promise<boolean> {
    const { id: association, models } = this.visit;
    if (hasSessionEnded(await loadPerson(person, models), session)) return true;
    // Only an old session can have expired, so the person's file of sessions is rarely read.
    if (this.now < idleUntil(session.since)) return false;
    return !(await this.parts.sessions.of({ association, person })).some(({ id }) => id === session.id);
  }

  /** A failure for one person stops nobody else. */
  private async tryToListUpdates(person: PersonId, devices: readonly Device[]): Promise<Update[]> {
    // This lets the server answer requests before it goes on to the next person.
    await turn();
    if (this.parts.signal.aborted) return [];
    return this.listUpdates(person, devices).catch((err: unknown) => {
      this.parts.onFault(this.visit, err);
      return [];
    });
  }

  private async listUpdates(person: PersonId, devices: readonly Device[]): Promise<Update[]> {
    const { models, next, locale } = this.visit;
    const { now, hour } = this;
    const { hour: chosenHour = defaultMessageHour, language = locale ?? 'en' } = (await loadMessages(person, models))
      .choice;
    const findLastAction = () =>
      this.readNewestEvents().findLast(({ metadata }) => metadata.actor === person)?.occurredAt;
    const open = await this.topics.of(person);
    // A person's devices mostly get the same notification, which is then written only once.
    const writeOnce = memoize((plan: Plan) => this.writePush(person, language, plan), { getCacheKey: JSON.stringify });
    const updates: Update[] = [];
    for (const device of devices) {
      const { nextAt, ...plan } = planPush(device, open, { now, hour, chosenHour, findLastAction });
      const { due } = plan;
      if (nextAt) next.comeAt(nextAt);
      // The session may have ended since this search began.
      const isDue = due.length > 0 && !(await this.hasEnded(device));
      const push = isDue && (await writeOnce(plan));
      // A device remembers each topic that it was `told` of by a short hash, the topic's "mark".
      const told = updateMarks(device, open, due, now);
      if (push) updates.push({ device, push, record: recordAsPushed(device, open, due, models.clock.now()) });
      else if (!isEqual(told, device.told)) updates.push({ device, record: { told } });
    }
    if (!next.isSoon) await this.lookAhead(person, devices, open, chosenHour);
    return updates;
  }

  /** Returns undefined if nothing is left to say, since the tasks were done meanwhile. */
  private async writePush(personId: PersonId, language: string, { due, isQuiet }: Plan) {
    const { id: association } = this.visit;
    const notification = await this.parts.letters.notification(due, { association, personId, language });
    const topic = hashSubjects(this.parts.installation.keys.secrets, association, listSubjects(due));
    return notification && toPush(notification, { topic, lifetimeSeconds: findLifetimeOfAll(due, this.now) }, isQuiet);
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
