import { Module } from '@nestjs/common';
import { networks } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { networksShownTo } from './network.queries';
import { networkResolvers } from './network.resolver';

/** Networks of enterprises. */
@Module({ providers: [...networkResolvers] })
@RegisterEntities({ type: 'Network', idPrefix: 'network', query: byIds([networks], networksShownTo) })
export class NetworkModule {}
