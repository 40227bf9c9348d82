import { Module } from '@nestjs/common';
import { programmeResolvers } from './programme.resolver';

/** The development of a cluster: its plan, trainings, ties and results. */
@Module({ providers: [...programmeResolvers] })
export class ProgrammeModule {}
