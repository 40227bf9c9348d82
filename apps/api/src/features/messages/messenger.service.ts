// Looks for messages to send, in one loop for each channel, so that a silent mail server holds up no text message.
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Logger } from 'pino';
import { BeginMessages, messagesStream, type MessagesState } from '@jointly/domain';
import { ifSet, platform, systemActor } from '@jointly/kernel';
import type { Channel } from '@jointly/messages';
import { healthy, type Installation, type NamedHealth } from '@jointly/installation';
import { isBehind } from '../../core/http/fault';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { CodeDeliveries } from './code-deliveries.service';
import { DeliveryReports } from './delivery-reports.service';
import { describeFailure } from './hand-over';
import { Letters } from './letters.service';
import { Outbox } from './outbox';
import { MessagePages } from './message-pages.service';
import { awaitReadModels } from './tasks';

/**
 * The pause between two rounds of sending, in milliseconds. It grows with each person whose tasks were searched, up to
 * a maximum. A search takes about one millisecond of processor time, so searching stays a small part of the time.
 */
const minPause = 2_000;
const pausePerPerson = 30;
const maxPause = 60_000;

/** A channel that failed at the start is tried rarely, since providers lock an account after many wrong passwords. */
const pauseAfterFailedStart = 15 * 60_000;

/**
 * V8 collects old garbage only when the heap has about doubled, and a search of this many associations leaves much of it.
 * A smaller server keeps that default, which is faster.
 */
const manyAssociations = 100;
const slowHeapGrowth = '--heap-growing-percent=20';

const describeFault = (channel: Channel | undefined): string | undefined =>
  channel?.fault && `The newest message failed: ${describeFailure({ message: channel.fault })}`;

/** Starts and stops the loops that send messages, and reports their health. */
@Injectable()
export class Messenger implements OnModuleDestroy {
  private readonly stopping = new AbortController();
  private running: Promise<unknown> = Promise.resolve();
  private outboxes: readonly Outbox[] = [];
  /**
   * True from the moment that a channel passes its check until the sign-in codes that failed earlier are sent again.
   */
  private shouldResendCodes = false;
  /** The call of `begin` that is under way, if there is one. */
  private beginning: Promise<void> | undefined;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly letters: Letters,
    private readonly pages: MessagePages,
    private readonly codes: CodeDeliveries,
    private readonly reports: DeliveryReports,
  ) {}

  get health(): NamedHealth {
    const sendingFaults = [...this.outboxes.flatMap(({ fault }) => fault ?? []), ...this.codes.faults];
    const faults = sendingFaults.length > 0 ? sendingFaults : [...this.codes.brokenChannels.values()];
    const { EMAIL: mail, PHONE: texts } = this.installation.channels;
    const channels = ifSet({ EMAIL: describeFault(mail), PHONE: describeFault(texts) ?? this.reports.fault });
    const error = faults.join(' ') || Object.values(channels).join(' ');
    return { name: 'messages', ...healthy, ...(error && { state: 'retrying', error, channels }) };
  }

  /** Starts one loop for each channel. It does nothing if the installation has no channel, such as e-mail. */
  start(): void {
    const { installation, log, letters, stopping } = this;
    if (installation.models.contacts.length === 0) return;
    installation.health.others.push(this);
    for (const [name, channel] of Object.entries(installation.channels)) void this.tryChannel(name, channel);
    const parts = { installation, log, letters, signal: stopping.signal };
    this.outboxes = installation.models.contacts.map((channel) => new Outbox(channel, parts));
    this.running = Promise.all([...this.outboxes.map((outbox) => this.run(outbox)), this.readReports()]);
  }

  async onModuleDestroy(): Promise<void> {
    this.stopping.abort();
    // Undelivered codes are recorded as failed twice. The first time is at once, because a silent mail server can hold
    // up the loops until this server is killed. The second time covers the codes that the loops began meanwhile.
    await this.codes.giveUpAll();
    await this.running;
    await this.codes.giveUpAll();
  }

  /**
   * Checks a channel again and again until it works. So a wrong password shows when the server starts, before the first
   * message fails. The start of the server does not wait for this check.
   */
  private async tryChannel(name: string, channel: Channel): Promise<void> {
    const { signal } = this.stopping;
    while (!signal.aborted) {
      try {
        const { warning } = await channel.check();
        if (warning) this.log.warn({ channel: name }, warning);
        this.codes.brokenChannels.delete(name);
        this.shouldResendCodes = true;
        return;
      } catch (error) {
        this.log.error({ channel: name }, `${(error as Error).message} To try it again, run: jointly doctor`);
        this.codes.brokenChannels.set(
          name,
          `${describeFailure(error as Error)} After a correction, restart the server.`,
        );
      }
      await sleep(pauseAfterFailedStart, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  private async readReports(): Promise<void> {
    const { signal } = this.stopping;
    if (!this.installation.channels.PHONE) return;
    while (!signal.aborted) {
      await this.reports.readAll(signal).catch((error: Error) => {
        if (!isBehind(error)) this.reports.logFailure(error);
      });
      await sleep(minPause, undefined, { signal }).catch(() => undefined);
    }
  }

  /** The loop of one channel: it sends what is due and pauses, until the server stops. */
  private async run(outbox: Outbox): Promise<void> {
    const { signal } = this.stopping;
    while (!signal.aborted) {
      outbox.searchCount = 0;
      try {
        await this.sendDueMessages(outbox);
      } catch (err) {
        // A read model that is behind the log is no error. The next round tries again.
        if (!isBehind(err)) this.log.error({ err }, 'messages could not be sent');
      }
      const pause = Math.min(minPause + pausePerPerson * outbox.searchCount, maxPause);
      await sleep(pause, undefined, { signal }).catch(() => undefined);
    }
  }

  private async sendDueMessages(outbox: Outbox): Promise<void> {
    const { models } = this.installation;
    const head = await models.head();
    await awaitReadModels(models, head, this.stopping.signal);
    const dueIds = await outbox.listDue(head);
    if (dueIds.length >= manyAssociations) setFlagsFromString(slowHeapGrowth);
    // The loops of all channels share one call of `begin`.
    this.beginning ??= this.begin().finally(() => {
      this.beginning = undefined;
    });
    await this.beginning;
    await this.pages.sendCodesOfSheets(dueIds);
    if (this.shouldResendCodes) {
      this.shouldResendCodes = false;
      await this.pages.sendFailedCodes();
    }
    await outbox.sendAll(dueIds);
  }

  /**
   * Runs once on a new or restored log. It records the tasks that are open already as known to their people, so that no
   * messages are sent about these old tasks.
   */
  private async begin(): Promise<void> {
    const { models, identity, executor } = this.installation;
    const logVersion = `${identity.logId}_${identity.restoreEpoch}`;
    const { state } = await models.load<MessagesState>(messagesStream(platform, 'main'));
    if (state.begun === logVersion) return;
    for (const outbox of this.outboxes) await outbox.noteAll();
    const command = { type: BeginMessages.type, association: platform, actor: systemActor };
    if (!this.stopping.signal.aborted)
      await executor.execute({ ...command, idempotencyKey: logVersion, data: { log: logVersion } });
  }
}
