import { Module } from '@nestjs/common';
import { consortium } from '@jointly/domain';
import { consortia, consortiumShape, directory, meetingShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { consortiumMutations, returns } from './consortium.mutations';
import * as booksFields from './books.fields';
import * as consortiumFields from './consortium.fields';
import { consortiaShownTo, meetingsShownTo } from './consortium.fields';
import * as resultsFields from './results.fields';
import * as spendingFields from './spending.fields';
import { consortiumKind } from './kind';
import * as officesFields from './offices.fields';

/** Members found a company together, and govern it in meetings. */
@Module({
  providers: [
    ...consortiumMutations,
    ...collectFields(consortiumFields, booksFields, officesFields, spendingFields, resultsFields),
  ],
})
@RegisterCommands(consortium, returns)
@RegisterKind(consortiumKind)
@RegisterEntities(
  {
    shape: consortiumShape,
    is: JointAction,
    idPrefix: 'consortium',
    // A book has the id of the consortium whose accounts it contains.
    linkedAs: ['consortium', 'book'],
    query: entityQuery([consortia, directory], consortiaShownTo),
    description: 'The consortium with this id. Null if there is none that the viewer may see.',
  },
  { shape: meetingShape, idPrefix: 'meeting', query: entityQuery([consortia, directory], meetingsShownTo) },
)
export class ConsortiumModule {}
