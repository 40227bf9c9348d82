import { Module } from '@nestjs/common';
import { leavingMutations } from './leaving.mutations';

/** The steps by which an association leaves its host. */
@Module({ providers: [...leavingMutations] })
export class LeavingModule {}
