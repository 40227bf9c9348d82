import { Module } from '@nestjs/common';
import { directory } from '@jointly/read-models';
import { RegisterTasks } from '../joint-actions/to-do';
import { firmReportResolvers } from './firm-report.resolver';
import { programmeResolvers } from './programme.resolver';
import { selectionResolvers } from './selection.resolver';
import { findProgrammeTasks } from './tasks';
import { trainingMutations } from './training.mutations';

/** The development of clusters: their selection, plans, trainings, ties and results. */
@Module({ providers: [...programmeResolvers, ...trainingMutations, ...firmReportResolvers, ...selectionResolvers] })
@RegisterTasks([directory.name], findProgrammeTasks)
export class ProgrammeModule {}
