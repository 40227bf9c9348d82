import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as liveFields from './live.fields';
import { LiveServer } from './live-server.service';

/** Serves subscriptions over WebSocket. A subscription is a query that is answered again when the log has grown. */
@Module({ providers: [LiveServer, ...collectFields(liveFields)] })
export class LiveModule {}
