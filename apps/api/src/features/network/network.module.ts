import { Module } from '@nestjs/common';
import { network } from '@jointly/domain';
import { networks, networkShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import * as networkFields from './network.fields';
import { networksShownTo } from './network.fields';
import { networkMutations, returns } from './network.mutations';

/** Networks of enterprises. */
@Module({ providers: [...networkMutations, ...collectFields(networkFields)] })
@RegisterCommands(network, returns)
@RegisterEntities({
  shape: networkShape,
  idPrefix: 'network',
  linkedAs: ['network', 'parent'],
  query: entityQuery([networks], networksShownTo),
  description: 'The network with this id. Null if there is none that the viewer may see.',
})
export class NetworkModule {}
