import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { keyMutations } from './keys.mutations';
import * as keysFields from './keys.fields';

/** The keys with which programs read the event feed. */
@Module({ providers: [...keyMutations, ...collectFields(keysFields)] })
export class ProgramKeysModule {}
