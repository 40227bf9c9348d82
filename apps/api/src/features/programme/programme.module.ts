import { Module } from '@nestjs/common';
import { cluster, programme } from '@jointly/domain';
import { directory } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { collectFields } from '../../core/fields/define-field';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import * as activityFields from './activity.fields';
import * as courseFields from './course.fields';
import { firmReportMutations } from './firm-report.mutations';
import * as firmReportFields from './firm-report.fields';
import * as groupFields from './group.fields';
import * as inactiveFields from './inactive.fields';
import * as independenceFields from './independence.fields';
import * as monthFields from './month.fields';
import * as networkFields from './network/network.fields';
import { programmeMutations, returns } from './programme.mutations';
import * as programmeFields from './programme.fields';
import * as quarterFields from './quarter.fields';
import * as readinessFields from './readiness.fields';
import * as resultFields from './result.fields';
import * as selectionFields from './selection.fields';
import { findProgrammeTasks } from './tasks';
import * as tieFields from './tie.fields';
import * as totalFields from './total.fields';
import { trainingMutations } from './training.mutations';
import * as trainingFields from './training.fields';

/** The development of clusters: their selection, plans, trainings, ties and results. */
@Module({
  providers: [
    ...programmeMutations,
    ...trainingMutations,
    ...firmReportMutations,
    ...collectFields(
      activityFields,
      courseFields,
      firmReportFields,
      groupFields,
      independenceFields,
      inactiveFields,
      monthFields,
      networkFields,
      programmeFields,
      quarterFields,
      readinessFields,
      resultFields,
      selectionFields,
      tieFields,
      totalFields,
      trainingFields,
    ),
  ],
})
@RegisterCommands(cluster, returns)
@RegisterCommands(programme, [])
@RegisterTasks([directory], findProgrammeTasks)
export class ProgrammeModule {}
