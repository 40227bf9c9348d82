import { Module } from '@nestjs/common';
import { funding } from '@jointly/domain';
import { RegisterCommands } from '../../core/commands/register-commands';
import { fundingMutations, returns } from './funding.mutations';

/** Members raise money for a joint action. */
@Module({ providers: [...fundingMutations] })
@RegisterCommands(funding, returns)
export class FundingModule {}
