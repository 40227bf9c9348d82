import { Module } from '@nestjs/common';
import { RememberListChoices } from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';
import { collectFields } from '../../core/fields/define-field';
import * as rememberedFields from './remembered.fields';

/** What people chose for earlier imports. */
@Module({ providers: [mutation(RememberListChoices), ...collectFields(rememberedFields)] })
export class ListsModule {}
