import { Module } from '@nestjs/common';
import { funding } from '@jointly/domain';
import { RegisterCommands } from '../../core/commands/register-commands';
import { collectFields } from '../../core/fields/define-field';
import { fundingMutations, returns } from './funding.mutations';
import * as stakesFields from './stakes.fields';

/** Members raise money for a joint action. */
@Module({ providers: [...fundingMutations, ...collectFields(stakesFields)] })
@RegisterCommands(funding, returns)
export class FundingModule {}
