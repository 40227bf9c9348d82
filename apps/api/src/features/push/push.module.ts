import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { JoiningModule } from '../joining/joining.module';
import { MessagesModule } from '../messages/messages.module';
import { SessionsModule } from '../sessions/sessions.module';
import { Devices } from './devices.service';
import * as pushFields from './push.fields';
import { sendTestPush, subscribeToPush, unsubscribeFromPush } from './push.mutations';
import { Pusher } from './pusher.service';
import * as reachFields from './reach.fields';

/** Tells people what is new by notifications on their phones (Web Push), for which no provider is needed. */
@Module({
  imports: [JoiningModule, MessagesModule, SessionsModule],
  providers: [
    Devices,
    Pusher,
    subscribeToPush,
    unsubscribeFromPush,
    sendTestPush,
    ...collectFields(pushFields, reachFields),
  ],
})
export class PushModule {}
