import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { choiceMutations } from './choice.mutations';
import * as choiceFields from './choice.fields';
import { CodeDeliveries } from './code-deliveries.service';
import { DeliveryReports } from './delivery-reports.service';
import { Letters } from './letters.service';
import { MessagePages } from './message-pages.service';
import { Messenger } from './messenger.service';
import * as sentFields from './sent.fields';

/** Tells people by message what waits for them. */
@Module({
  providers: [
    ...choiceMutations,
    CodeDeliveries,
    DeliveryReports,
    Letters,
    Messenger,
    MessagePages,
    ...collectFields(choiceFields, sentFields),
  ],
  exports: [Letters, MessagePages],
})
export class MessagesModule {}
