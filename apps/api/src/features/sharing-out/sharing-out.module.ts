import { Module } from '@nestjs/common';
import { sharingOut } from '@jointly/domain';
import { RegisterCommands } from '../../core/commands/register-commands';
import { returns, sharingOutMutations } from './sharing-out.mutations';

/** Members share what a joint action has earned. */
@Module({ providers: [...sharingOutMutations] })
@RegisterCommands(sharingOut, returns)
export class SharingOutModule {}
