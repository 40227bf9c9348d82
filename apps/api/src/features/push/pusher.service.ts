// The background loop for push notifications. In each round, it searches the associations in which something has
// happened or falls due. Mails and text messages have another loop, so that a slow provider of one kind never delays
// the other.
import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Logger } from 'pino';
import type { Position } from '@jointly/event-store';
import { healthy, type Installation, type NamedHealth } from '@jointly/installation';
import { ifSet, type AssociationId } from '@jointly/kernel';
import { suggestions } from '@jointly/read-models';
import { isBehind } from '../../core/http/fault';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { JoinRequests } from '../joining/join-requests.service';
import { Letters } from '../messages/letters.service';
import { SearchSchedule, type Visit } from '../messages/search-schedule';
import { awaitReadModels } from '../messages/tasks';
import { Sessions } from '../sessions/sessions.service';
import { Deliveries } from './deliveries';
import { Devices } from './devices.service';
import { PushSearch } from './push-search';

/**
 * The pause between two rounds, in milliseconds. It grows with each person whose tasks and news were searched, so that
 * searching stays a small part of the server's time. It is shorter than that for mails, since members should hear of a
 * new offer within a minute.
 */
const minPause = 1_000;
const pausePerPerson = 10;
const maxPause = 15_000;

/** A search begins once the log has been quiet for this many milliseconds, or after two seconds. */
const lull = 250;
const mostLullTries = 8;

@Injectable()
export class Pusher implements OnModuleDestroy {
  readonly schedule: SearchSchedule;
  readonly deliveries: Deliveries;
  private readonly stopping = new AbortController();
  /** The end of the log when it was last looked at. */
  private head: Position = 0n;
  private running: Promise<void> | undefined;
  /** The associations whose newest search has failed, such as because their file of devices could not be written. */
  private readonly failingIds = new Set<AssociationId>();

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly letters: Letters,
    private readonly sessions: Sessions,
    private readonly requests: JoinRequests,
    private readonly devices: Devices,
  ) {
    this.schedule = new SearchSchedule(installation);
    this.deliveries = new Deliveries(devices, installation.models.clock, log, (id) => this.schedule.wake(id));
  }

  get health(): NamedHealth {
    const { faults, lastSentAt } = this.devices.sender;
    const error =
      this.failingIds.size > 0 ? 'They could not be prepared. The server’s log says why.' : faults.join(' ');
    const lastSuccess = ifSet({ lastSentAt: lastSentAt?.toISOString() });
    return { name: 'notifications', ...healthy, ...lastSuccess, ...(error && { state: 'retrying', error }) };
  }

  /** The loop also runs if notifications are turned off, since it deletes the devices of ended sessions. */
  start(): void {
    if (this.devices.isPushOn) this.installation.health.others.push(this);
    this.requests.asked.subscribe((association) => this.schedule.wake(association));
    this.running = this.run();
  }

  async onModuleDestroy(): Promise<void> {
    this.stopping.abort();
    await this.running;
    await this.deliveries.stop();
  }

  private async run(): Promise<void> {
    const { signal } = this.stopping;
    while (!signal.aborted) {
      const searchCount = await this.searchDue().catch((err: unknown) => {
        // A read model that is behind the log is no error. The next round tries again.
        if (!isBehind(err) && !signal.aborted) this.log.error({ err }, 'notifications could not be sent');
        return 0;
      });
      const pause = Math.min(minPause + pausePerPerson * searchCount, maxPause);
      await sleep(pause, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Returns the number of people whose topics were searched. */
  private async searchDue(): Promise<number> {
    const { installation, letters, sessions, requests, devices, deliveries, onFault } = this;
    const { signal } = this.stopping;
    const head = await this.waitForLull();
    await awaitReadModels(installation.models, head, signal, [suggestions.name]);
    const parts = { installation, letters, sessions, requests, devices, deliveries, signal, onFault };
    const dueIds = await this.schedule.listDue(head);
    for (const id of this.failingIds) if (installation.models.isErased(id)) this.failingIds.delete(id);
    let searchCount = 0;
    await this.schedule.searchAll(dueIds, async (visit) => {
      if (signal.aborted) return;
      this.failingIds.delete(visit.id);
      searchCount += (await new PushSearch(visit, parts).run().catch((err: unknown) => onFault(visit, err))) ?? 0;
    });
    return searchCount;
  }

  /** One form can record many events. This waits a little for the rest of them, and returns the end of the log. */
  private async waitForLull(): Promise<Position> {
    for (let tries = 0; tries < mostLullTries; tries++) {
      const before = this.head;
      this.head = await this.installation.models.head();
      if (this.head === before || this.stopping.signal.aborted) break;
      await sleep(lull);
    }
    return this.head;
  }

  /** A fault stops no other person and no other association. The search is repeated within ten minutes. */
  private readonly onFault = ({ id, next }: Visit, err: unknown): undefined => {
    next.comeSoon();
    if (isBehind(err)) return;
    if (!this.failingIds.has(id)) this.log.error({ err }, 'notifications could not be prepared');
    this.failingIds.add(id);
  };
}
