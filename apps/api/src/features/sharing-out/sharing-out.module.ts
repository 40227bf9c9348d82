import { Module } from '@nestjs/common';
import { sharingOutMutations } from './sharing-out.mutations';

/** Members share what a joint action has earned. */
@Module({ providers: [...sharingOutMutations] })
export class SharingOutModule {}
