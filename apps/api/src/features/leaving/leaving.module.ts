import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as leavingFields from './leaving.fields';
import { leavingMutations } from './leaving.mutations';

/** The steps by which an association leaves its host. */
@Module({ providers: [...leavingMutations, ...collectFields(leavingFields)] })
export class LeavingModule {}
