import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance, FastifyPluginCallback } from 'fastify';
import { LRUCache } from 'lru-cache';
import type { Logger } from 'pino';
import { nextTry } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { daysAfter, upToEntries, type Instant } from '@jointly/kernel';
import { findLostMessageId, type Receipt } from '@jointly/messages';
import { inParallel } from '../../core/commands/each';
import { INSTALLATION, LOGGER } from '../../core/installation/tokens';
import { describeFailure } from './hand-over';

interface AwaitedReport extends Receipt {
  readonly onLost: () => Promise<unknown>;
  readonly since: Instant;
  fetchAt: Instant;
}

/** Networks try for a few days to reach a telephone. */
const daysToWait = 3;

/** Learns of text messages that a provider has accepted and then not delivered. A restart forgets what is awaited. */
@Injectable()
export class DeliveryReports implements OnModuleInit {
  private readonly awaited = new Set<AwaitedReport>();
  /** A report can arrive before it is awaited. */
  private readonly lostIds = new LRUCache<string, true>(upToEntries(5_000));

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(LOGGER) private readonly log: Logger,
    private readonly host: HttpAdapterHost,
  ) {}

  onModuleInit(): void {
    if (this.installation.channels.PHONE)
      void this.host.httpAdapter.getInstance<FastifyInstance>().register(this.route);
  }

  /** Runs `onLost` once if the provider reports that this message has not arrived. */
  watch(receipt: Receipt, onLost: AwaitedReport['onLost']): void {
    const now = this.installation.time.now();
    if (receipt.fetchReport ?? receipt.reportId) this.awaited.add({ ...receipt, onLost, since: now, fetchAt: now });
  }

  async readAll(signal: AbortSignal): Promise<void> {
    const now = this.installation.time.now();
    const dueReports = [...this.awaited].filter((report) => report.fetchAt <= now || this.isPostedAsLost(report));
    await inParallel(dueReports, async (report) => {
      if (signal.aborted) return;
      await this.read(report, now).catch((error: Error) =>
        this.log.warn({ why: describeFailure(error) }, 'a delivery report could not be followed up'),
      );
    });
  }

  private isPostedAsLost({ reportId }: Receipt): boolean {
    return reportId !== undefined && this.lostIds.has(reportId);
  }

  private async read(report: AwaitedReport, now: Instant): Promise<void> {
    const { since, fetchReport, onLost } = report;
    report.fetchAt = nextTry({ since, triedAt: now });
    if (now > daysAfter(since, daysToWait)) this.awaited.delete(report);
    const outcome = this.isPostedAsLost(report) ? 'lost' : await fetchReport?.();
    if (outcome === 'delivered') this.awaited.delete(report);
    if (outcome !== 'lost') return;
    this.awaited.delete(report);
    this.log.warn('a text message was reported as undelivered');
    await onLost();
  }

  /** The provider does not sign its reports. Only the provider and this server know a message's random id. */
  private readonly route: FastifyPluginCallback = (http, _options, done) => {
    http.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_request, text, parsed) =>
      parsed(null, new URLSearchParams(text.toString())),
    );
    http.post('/sms-reports', { bodyLimit: 1_024 }, ({ body }, reply) => {
      const id = body instanceof URLSearchParams && findLostMessageId(body);
      if (id) this.lostIds.set(id, true);
      return reply.send({});
    });
    done();
  };
}
