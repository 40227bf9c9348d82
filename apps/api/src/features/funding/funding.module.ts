import { Module } from '@nestjs/common';
import { fundingMutations } from './funding.mutations';

/** Members raise money for a joint action. */
@Module({ providers: [...fundingMutations] })
export class FundingModule {}
