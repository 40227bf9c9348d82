import { Module } from '@nestjs/common';
import { consortia, directory } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { consortiumMutations } from './consortium.mutations';
import { consortiaShownTo, meetingsShownTo } from './consortium.queries';
import { consortiumResolvers } from './consortium.resolver';
import { consortiumKind } from './kind';

/** Members found a company together, and govern it in meetings. */
@Module({ providers: [...consortiumMutations, ...consortiumResolvers] })
@RegisterKind(consortiumKind)
@RegisterEntities(
  { type: 'Consortium', idPrefix: 'consortium', query: byIds([consortia, directory], consortiaShownTo) },
  { type: 'Meeting', idPrefix: 'meeting', query: byIds([consortia, directory], meetingsShownTo) },
)
export class ConsortiumModule {}
