import { Inject, Module, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import type { Installation } from '@jointly/installation';
import { INSTALLATION, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';
import { collectFields } from '../../core/fields/define-field';
import { Asking } from '../joining/asking.service';
import { JoiningModule } from '../joining/joining.module';
import { MessagePages } from '../messages/message-pages.service';
import { MessagesModule } from '../messages/messages.module';
import { AppSessions } from './app-sessions.service';
import { BrowserSessions } from './browser-sessions.service';
import { Codes } from './codes.service';
import { oauthRoutes } from './oauth';
import { SessionFiles } from './session-files.service';
import { Sessions } from './sessions.service';
import { addDevice, endSession } from './sessions.mutations';
import * as sessionsFields from './sessions.fields';
import { WrongCodes } from './wrong-codes.service';

/** Exchanges one-time codes for sessions, and keeps people signed in to pages and apps. */
@Module({
  imports: [JoiningModule, MessagesModule],
  providers: [
    Codes,
    WrongCodes,
    SessionFiles,
    Sessions,
    BrowserSessions,
    AppSessions,
    addDevice,
    endSession,
    ...collectFields(sessionsFields),
  ],
  exports: [BrowserSessions, Sessions],
})
export class SessionsModule implements OnModuleInit {
  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly host: HttpAdapterHost,
    private readonly apps: AppSessions,
    private readonly asking: Asking,
    private readonly messages: MessagePages,
  ) {}

  onModuleInit(): void {
    // `contacts` lists the kinds of contact to which this installation can send messages, and so sign-in codes.
    const sender = this.installation.models.contacts.length > 0 ? this.messages : undefined;
    void this.host.httpAdapter
      .getInstance<FastifyInstance>()
      .register(oauthRoutes(this.apps, this.asking, sender, this.settings.publicUrl));
  }
}
