// Looks for notifications to send. It has a loop of its own, so push services and other channels never wait for each other.
import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Logger } from 'pino';
import { healthy, type Installation, type NamedHealth } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import { suggestions } from '@jointly/read-models';
import { isBehind } from '../../core/http/fault';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { Letters } from '../messages/letters.service';
import { SearchSchedule } from '../messages/search-schedule';
import { awaitReadModels } from '../messages/tasks';
import { Sessions } from '../sessions/sessions.service';
import { Deliveries } from './deliveries';
import { Devices } from './devices.service';
import { PushSearch } from './push-search';

/**
 * The pause between two rounds, in milliseconds. It grows with each person whose topics were searched, so that searching
 * stays a small part of the server's time. It is shorter than that for mails, since a deal is to arrive within a minute.
 */
const minPause = 1_000;
const pausePerPerson = 10;
const maxPause = 15_000;

@Injectable()
export class Pusher implements OnModuleDestroy {
  readonly schedule: SearchSchedule;
  readonly deliveries: Deliveries;
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;
  /** Why the newest round failed, such as because the file of devices could not be written. */
  private fault: string | undefined;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly letters: Letters,
    private readonly sessions: Sessions,
    private readonly devices: Devices,
  ) {
    this.schedule = new SearchSchedule(installation);
    this.deliveries = new Deliveries(devices, installation.models.clock, log, (id) => this.schedule.wake(id));
  }

  get health(): NamedHealth {
    const { faults, lastSentAt } = this.devices.sender;
    const error = this.fault ?? faults.join(' ');
    const lastSuccess = ifSet({ lastSentAt: lastSentAt?.toISOString() });
    return { name: 'notifications', ...healthy, ...lastSuccess, ...(error && { state: 'retrying', error }) };
  }

  /** The loop also runs if notifications are turned off, since it deletes the devices of ended sessions. */
  start(): void {
    if (this.devices.isPushOn) this.installation.health.others.push(this);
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
    const { installation, log, letters, sessions, devices, deliveries } = this;
    const { signal } = this.stopping;
    const head = await installation.models.head();
    await awaitReadModels(installation.models, head, signal, [suggestions.name]);
    const parts = { installation, log, letters, sessions, devices, deliveries, signal };
    const dueIds = await this.schedule.listDue(head);
    let searchCount = 0;
    if (dueIds.length > 0) this.fault = undefined;
    await this.schedule.searchAll(dueIds, async (visit) => {
      if (signal.aborted) return;
      // A fault in one association stops no other.
      searchCount += await new PushSearch(visit, parts).run().catch((err: unknown) => {
        log.error({ err }, 'notifications could not be sent');
        this.fault = 'Notifications could not be sent. The server’s log says why.';
        visit.next.comeSoon();
        return 0;
      });
    });
    return searchCount;
  }
}
