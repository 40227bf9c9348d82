import { Module } from '@nestjs/common';
import { qualityMark } from '@jointly/domain';
import { qualityMarks, qualityMarkShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { MarkCheckController } from './check.controller';
import { MarkChecks } from './checks.service';
import { markMutations, returns } from './mark.mutations';
import * as markFields from './mark.fields';
import { findMarkTasks } from './tasks';

/** Members use a common mark, whose licences anybody can check. */
@Module({ controllers: [MarkCheckController], providers: [...markMutations, MarkChecks, ...collectFields(markFields)] })
@RegisterCommands(qualityMark, returns)
@RegisterEntities({
  shape: qualityMarkShape,
  idPrefix: 'mark',
  query: entityQuery([qualityMarks], (_viewer, ids, models) => models.qualityMarks.marksById(ids)),
  description: 'The quality mark with this id. Null if there is none that the viewer may see.',
})
@RegisterTasks([qualityMarks], findMarkTasks)
export class QualityMarkModule {}
