// A provider reports whether a text message has arrived, is delayed or is lost. A lost one is replaced by an e-mail.
// Two things depend on the arrival. An order that an officer took by phone binds a member a day after the member was
// told of it. And a supplier must be told if a tender's deadline has moved.
import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance, FastifyPluginCallback } from 'fastify';
import { LRUCache } from 'lru-cache';
import type { Logger } from 'pino';
import {
  CloseDeliveryReport,
  messagesStream,
  orderRoundStream,
  type AwaitedReport,
  type MessagesState,
} from '@jointly/domain';
import type { Installation, ReadModels } from '@jointly/installation';
import { upToEntries, type Instant } from '@jointly/kernel';
import { readPostedReport, type Report } from '@jointly/messages';
import { sendAsSystem } from '../../core/commands/as-system';
import { inParallel } from '../../core/commands/each';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { PerAssociation } from '../../core/queries/per-association';
import { awaitReadModels } from './tasks';
import {
  closeIfOverdue,
  explainLosses,
  hashPostedId,
  isDayOld,
  isTimeToAsk,
  recordAsLost,
  recordAsTold,
  recordSupplierAsUntold,
  requireReport,
} from './awaited-reports';
import { replaceSupplierMessage } from './bid-reminders';
import { describeFailure } from './hand-over';
import { Letters } from './letters.service';
import { MessagePages } from './message-pages.service';
import { replaceMessage } from './replace';

const pauseBetweenUnknownLosses = 60_000;

/** Learns of text messages that a provider has accepted and then not delivered, whichever server sent them. */
@Injectable()
export class DeliveryReports implements OnModuleInit, OnModuleDestroy {
  /** Why text messages are lost at present. */
  fault: string | undefined;
  private readonly askedAt = new LRUCache<string, Instant>(upToEntries(100_000));
  /** A report can arrive before it is awaited. */
  private readonly posted = new LRUCache<string, Report>(upToEntries(5_000));
  /** What `readAll` last found, by report id. Anybody can post a report, so an unknown id must load nothing. */
  private readonly known = new Map<string, { readonly message: AwaitedReport; readonly models: ReadModels }>();
  /** The reports that were awaited before this server started. They may have been posted while no server listened. */
  private awaitedAtStart: ReadonlySet<string> | undefined;
  /** The reports of a delay that were judged. Each stays in `posted`, so `readAll` meets it again every few seconds. */
  private readonly judgedDelays = new WeakSet<Report>();
  private readonly followUps = new Set<Promise<unknown>>();
  private unknownLossLoggedAt = -Infinity;
  private readonly states: PerAssociation<MessagesState & { readonly models: ReadModels }>;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly host: HttpAdapterHost,
    private readonly letters: Letters,
    private readonly pages: MessagePages,
  ) {
    const { models } = installation;
    this.states = new PerAssociation(installation, async (association, head) => {
      const { state } = await models.load<MessagesState>(messagesStream(association, 'reports'), head);
      return { ...state, models: models.of(association) };
    });
  }

  onModuleInit(): void {
    if (this.installation.channels.PHONE)
      void this.host.httpAdapter.getInstance<FastifyInstance>().register(this.route);
  }

  async onModuleDestroy(): Promise<void> {
    await Promise.all(this.followUps);
  }

  /** Looks at every awaited report once. Twilio is asked for its reports, whereas Africa's Talking posts them. */
  async readAll(signal: AbortSignal): Promise<void> {
    const associations = [...(await this.states.at(await this.installation.models.head())).values()];
    this.fault = explainLosses(associations, this.installation.models.clock.now());
    this.known.clear();
    for (const { awaited = [], models } of associations)
      for (const message of awaited) this.known.set(message.reportId, { message, models });
    this.awaitedAtStart ??= new Set(this.known.keys());
    for (const { awaited = [], models } of associations.filter((state) => state.awaited?.length))
      await inParallel(awaited, async (message) => {
        if (!signal.aborted) await this.read(message, models, signal).catch(this.logFailure);
      });
  }

  readonly logFailure = (error: Error): void =>
    this.log.warn({ why: describeFailure(error) }, 'a delivery report could not be followed up');

  private async read(message: AwaitedReport, models: ReadModels, signal?: AbortSignal): Promise<void> {
    const { reportId, since } = message;
    const now = models.clock.now();
    const { fetchReport } = this.installation.channels.PHONE ?? {};
    const askedAt = this.askedAt.get(reportId);
    if (fetchReport && !isTimeToAsk(message, askedAt, now)) return closeIfOverdue(message, models);
    this.askedAt.set(reportId, now);
    const report = fetchReport ? await fetchReport(reportId) : this.posted.get(reportId);
    if (report?.loss) return this.followUp(message, report.loss, models, signal);
    if (report && !report.isDelayed) {
      // A fetched report does not say when the message arrived. That was after the previous question.
      await this.countAsDelivered(message, fetchReport ? (askedAt ?? since) : now, models);
      await sendAsSystem(CloseDeliveryReport, { reportId, hasArrived: true }, models);
      return;
    }
    // A delayed order by phone must not bind without a report. A supplier's message is judged only after a day.
    if (report?.isDelayed && !message.tender) await requireReport(message, models);
    if (isDayOld(message, now)) await this.judgeAfterDay(message, report, models);
    await closeIfOverdue(message, models);
  }

  /**
   * Some networks report nothing. So a message counts as delivered after a day, unless it is delayed or the report of
   * its loss may have been missed. `requireReport` sets `isRequired`, after which only a report can prove the delivery.
   * It returns true only for the call that sets the flag.
   */
  private async judgeAfterDay(message: AwaitedReport, report: Report | undefined, models: ReadModels): Promise<void> {
    if (report && this.judgedDelays.has(report)) return;
    const mayBeMissed = !this.installation.channels.PHONE?.fetchReport && this.awaitedAtStart?.has(message.reportId);
    const isInDoubt = report?.isDelayed ?? (mayBeMissed && !message.isRequired);
    if (isInDoubt) await recordSupplierAsUntold(message, models);
    const isFirstToJudge = await requireReport(message, models);
    if (isFirstToJudge && !isInDoubt) await this.countAsDelivered(message, message.since, models);
    if (report) this.judgedDelays.add(report);
  }

  /** The message's orders by phone bind at once if their day to object is over. */
  private async countAsDelivered(message: AwaitedReport, at: Instant, models: ReadModels): Promise<void> {
    await recordAsTold(message, models, at);
    for (const { roundId } of message.phoneOrders ?? [])
      await this.installation.executor.recordDueDeadlines(orderRoundStream(models.association, roundId));
  }

  /** The loss is recorded first, so that no crash leaves a closed report with a supplier who still counts as told. */
  private async followUp(
    message: AwaitedReport,
    loss: NonNullable<Report['loss']>,
    models: ReadModels,
    signal?: AbortSignal,
  ) {
    const { installation, log, letters } = this;
    const { reportId, personId, signIn, tender } = message;
    await recordAsLost(message, models);
    await awaitReadModels(models, await models.head(), signal);
    const association = await models.directory.association();
    const { events } = await sendAsSystem(CloseDeliveryReport, { reportId, loss }, models);
    if (events.length === 0 || !association) return;
    log.warn({ personId, why: loss.reason }, 'a text message was reported as undelivered');
    const parts = { installation, log, letters };
    if (signIn) await this.pages.replaceCode(message, association);
    else if (tender) await replaceSupplierMessage(message, association, parts);
    else await replaceMessage(message, { ...association, models }, parts);
  }

  /** The provider's answer waits only until a loss is recorded. A report that is not known yet is left to `readAll`. */
  private async receive(form: URLSearchParams): Promise<void> {
    const report = readPostedReport(form);
    if (!report) return;
    const id = hashPostedId(form.get('id') ?? '', this.installation);
    // The report of a delay can arrive after the last one.
    if (report.isDelayed && this.posted.has(id)) return;
    this.posted.set(id, report);
    const known = this.known.get(id);
    if (!known) return this.logUnknownLoss(report);
    if (!report.isDelayed) this.known.delete(id);
    if (report.loss) await recordAsLost(known.message, known.models);
    const followUp = this.read(known.message, known.models).catch(this.logFailure);
    this.followUps.add(followUp);
    void followUp.finally(() => this.followUps.delete(followUp));
  }

  /** The doctor's test message is unknown to the server, and the operator needs the reason for its loss. */
  private logUnknownLoss({ loss }: Report): void {
    if (!loss || performance.now() < this.unknownLossLoggedAt + pauseBetweenUnknownLosses) return;
    this.unknownLossLoggedAt = performance.now();
    this.log.info({ why: loss.reason }, 'a new or unknown text message was reported as undelivered');
  }

  /** The provider does not sign its reports. Only the provider knows a message's random id. */
  private readonly route: FastifyPluginCallback = (http, _options, done) => {
    http.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_request, text, parsed) =>
      parsed(null, new URLSearchParams(text.toString())),
    );
    http.post('/sms-reports', { bodyLimit: 1_024 }, async ({ body }) => {
      if (body instanceof URLSearchParams) await this.receive(body).catch(this.logFailure);
      return {};
    });
    done();
  };
}
