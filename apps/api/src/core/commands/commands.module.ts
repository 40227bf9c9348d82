import { Global, Module } from '@nestjs/common';
import { DomainCommandHandler } from './command';
import { Mutations } from './mutations.service';

/** Carries out the commands of the mutations that features declare with `mutation()`. */
@Global()
@Module({ providers: [Mutations, DomainCommandHandler], exports: [Mutations] })
export class CommandsModule {}
