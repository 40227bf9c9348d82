import { Module } from '@nestjs/common';
import { qualityMarks } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterTasks } from '../joint-actions/to-do';
import { MarkCheckController } from './check.controller';
import { MarkChecks } from './checks';
import { markMutations } from './mark.mutations';
import { markResolvers } from './mark.resolver';
import { findMarkTasks } from './tasks';

/** Members use a common mark, whose licences anybody can check. */
@Module({ controllers: [MarkCheckController], providers: [...markMutations, ...markResolvers, MarkChecks] })
@RegisterEntities({
  type: 'QualityMark',
  idPrefix: 'mark',
  query: byIds([qualityMarks], (_viewer, ids, models) => models.qualityMarks.marksById(ids)),
})
@RegisterTasks([qualityMarks.name], findMarkTasks)
export class QualityMarkModule {}
