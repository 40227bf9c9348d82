import { Inject, Module, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import { embeddedLog, type Installation } from '@jointly/installation';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { INSTALLATION, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';
import { ArchiveModule } from '../archive/archive.module';
import { Archives } from '../archive/archives.service';
import { Asking } from '../joining/asking.service';
import { JoiningModule } from '../joining/joining.module';
import { LogExportModule } from '../log-export/log-export.module';
import { LogExports } from '../log-export/log-exports.service';
import { MessagePages } from '../messages/message-pages.service';
import { MessagesModule } from '../messages/messages.module';
import { EvidenceFiles } from '../papers/evidence-files.service';
import { PapersModule } from '../papers/papers.module';
import { BrowserSessions } from '../sessions/browser-sessions.service';
import { SessionsModule } from '../sessions/sessions.module';
import { SetupModule } from '../setup/setup.module';
import { Setup } from '../setup/setup.service';
import { Bidding } from '../tender/bidding.service';
import { TenderModule } from '../tender/tender.module';
import { consolePages } from './pages';

/** Serves the pages of apps/console. */
@Module({
  imports: [
    ArchiveModule,
    JoiningModule,
    LogExportModule,
    MessagesModule,
    PapersModule,
    SessionsModule,
    SetupModule,
    TenderModule,
  ],
})
export class ConsoleModule implements OnModuleInit {
  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly host: HttpAdapterHost,
    private readonly budget: WorkBudget,
    private readonly sessions: BrowserSessions,
    private readonly papers: EvidenceFiles,
    private readonly messages: MessagePages,
    private readonly bidding: Bidding,
    private readonly exports: LogExports,
    private readonly archives: Archives,
    private readonly setup: Setup,
    private readonly joining: Asking,
  ) {}

  /** The pages are a plugin and not a controller, so that no other route accepts cookies or forms. */
  onModuleInit(): void {
    const { installation, settings, budget, sessions, papers, messages, bidding, exports, archives, setup } = this;
    const pages = consolePages({
      budget,
      sessions,
      tokens: installation.tokens,
      clock: installation.time,
      isAlone: settings.eventStoreUrl === embeddedLog,
      publicUrl: settings.publicUrl,
      papers,
      ...(installation.models.contacts.length > 0 && { messages }),
      bidding,
      exports,
      archives,
      setup,
      joining: this.joining,
    });
    void this.host.httpAdapter.getInstance<FastifyInstance>().register(pages);
  }
}
