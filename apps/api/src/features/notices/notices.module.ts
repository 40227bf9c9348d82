import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as boardFields from './board.fields';
import { noticeMutations } from './notice.mutations';
import * as previewFields from './preview.fields';

/** Officers' notices to members. `MessagesModule` delivers them. */
@Module({ providers: [...noticeMutations, ...collectFields(boardFields, previewFields)] })
export class NoticesModule {}
